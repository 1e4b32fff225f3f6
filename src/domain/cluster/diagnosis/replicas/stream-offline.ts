import { streamKey, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { keyOfHeld } from '#domain/cluster/losses/loss.ts';
import { unrecoveredOn } from '#domain/cluster/model/unrecovered-streams.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { about } from './assets.ts';
import { Suspects } from './suspects.ts';

/** Servers do not run streams created by a newer version. One finding for each domain covers them all. */
export function streamOffline(): FindingRule {
  const suspects = new Suspects<{ readonly asset: StreamModel; readonly reason: string }>();
  return ({ model }) => {
    for (const asset of model.streams.values()) {
      const { key, domain, offline: reason, health } = asset;
      if (reason !== null)
        suspects.add(model, {
          key,
          id: `streamOffline:${domain}`,
          member: { asset, reason },
          holdFor: 0,
          asOf: null,
        });
      else if (health === 'unknown' || health === 'unreachable') suspects.keep(key);
    }
    return suspects.results((members) => ({
      code: 'streamOffline',
      severity: 'P1',
      ...about(model, members, { reason: { text: members[0].reason } }),
      raiseAfter: 1,
    }));
  };
}

/** A stream that is being created or deleted has its folder for a moment without running (ms). */
const unrecoveredFor: DurationMs = 5000;

export function unrecoveredId(server: ServerName): string {
  return `streamUnrecovered:${server}`;
}

/** A server has the files of streams, and has not started them. It then lists them nowhere but in its health check. */
export const streamUnrecovered: FindingRule = ({ model, doubted = [], isRaised }) =>
  [...model.servers.values()].flatMap((server) => {
    const { name, domain, health } = server;
    const id = unrecoveredId(name);
    if (health === null) return isRaised(id) ? unknown(id) : [];
    const [first, ...others] = unrecoveredOn(server).flatMap(({ account, stream }) => {
      const key = streamKey(domain, account, stream);
      const accountName = model.accounts.get(account)?.name ?? account;
      const subject = { kind: 'stream', stream: key, name: `${accountName} / ${stream}` } as const;
      return model.streams.get(key)?.offline == null ? subject : [];
    });
    if (first === undefined) return [];
    // https://github.com/nats-io/nats-server/blob/v2.15.4/server/stream.go#L877
    const isReplicated = [first, ...others].some(({ stream: key }) => {
      const replicas = model.streams.get(key)?.configuredReplicas;
      return (replicas ?? doubted.find((held) => keyOfHeld(held) === key)?.replicas ?? 1) > 1;
    });
    return bad({
      id,
      code: 'streamOffline',
      severity: 'P1',
      subjects: [first, ...others],
      values: { server: name, ...(isReplicated && { isReplicated: 1 }) },
      since: server.upSince,
      holdFor: unrecoveredFor,
      asOf: health.asOf,
    });
  });

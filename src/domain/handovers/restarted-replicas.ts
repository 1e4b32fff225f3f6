/*
 * A server that restarts during a handover can come back with a replica that lacks messages, while the stream's leader
 * reports that replica as current. Only the figures that each server reports for itself show this.
 * See docs/internals/server-facts.md.
 */
import { compare } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { removedFrom } from '#domain/cluster/losses/compare.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { processSince } from '#domain/cluster/model/identity.ts';

type Replicated = Pick<StreamModel, 'replicas'>;

/**
 * Those of these servers that have restarted since that time. One that has not answered may be doing so now. Without the
 * system account, servers cannot be asked, and none is returned.
 */
export function restartedSince(
  { servers }: Pick<ClusterModel, 'servers'>,
  names: readonly ServerName[],
  since: LocalMs,
  answered: ReadonlySet<ServerName>,
): readonly ServerName[] {
  return names.filter((name) => {
    const server = servers.get(name);
    if (server === undefined || server.isByLeaders) return false;
    return !answered.has(name) || processSince(server, since) !== 'same';
  });
}

/**
 * Whether the replica on this server lacks messages that another has. Traffic goes on between any two reports, so each
 * suspected figure is held against a figure from the other read, where the time in between counts in its favour.
 */
export function lacksMessages(server: ServerName, earlier: Replicated, later: Replicated): boolean {
  const [was, now] = [stateOn(earlier, server), stateOn(later, server)];
  if (was === null || now === null) return true;
  const isBehind = statesBeside(earlier, server).some(({ lastSeq }) => compare(now.lastSeq, lastSeq) < 0);
  return isBehind || statesBeside(later, server).some((other) => removedFrom(was) > removedFrom(other));
}

function stateOn({ replicas }: Replicated, server: ServerName) {
  return replicas.find((one) => one.server === server)?.state ?? null;
}

function statesBeside({ replicas }: Replicated, server: ServerName) {
  return replicas.flatMap((one) => (one.server === server ? [] : (one.state ?? [])));
}

import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';

/** Well below the 150 s after which a crashed server is flagged offline too (ms). */
const flaggedWithin: DurationMs = 60_000;

/**
 * A server does not send its SHUTDOWN event to its own clients, so the clean stop of the one that Conclave is connected
 * to looks like a crash. Its peers get the event, and flag it offline at once. Returns a test for that.
 */
export function cleanStops(): (server: ServerModel, input: RuleInput) => boolean {
  /** When each stopped server was last seen, which identifies its absence. */
  const stops = new Map<ServerName, LocalMs>();
  return ({ name, presence }, input) => {
    if (presence.kind !== 'silent') return false;
    if (stops.get(name) !== presence.since && isFlaggedEarly(name, presence.since, input))
      stops.set(name, presence.since);
    return stops.get(name) === presence.since;
  };
}

function isFlaggedEarly(name: ServerName, since: LocalMs, { model, facts }: RuleInput): boolean {
  return [...model.metas.values()].some(({ leadership }) => {
    if (leadership.kind !== 'led') return false;
    const report = facts.servers.get(leadership.by)?.meta ?? null;
    const upSince = model.servers.get(leadership.by)?.upSince ?? null;
    // A leader that started later flags every peer that it has not seen.
    if (report === null || upSince === null || upSince >= since) return false;
    const delay = report.stamp.at - since;
    const row = report.value?.replicas?.find((peer) => peer.name === name);
    return row?.offline === true && delay > 0 && delay < flaggedWithin;
  });
}

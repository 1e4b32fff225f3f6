import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { isUnavailable } from './impact.ts';
import type { IncidentTime } from './incident.ts';

/** A time in which Conclave was not watching. `from` is `null` for the time before its first connection. */
export interface UnwatchedPeriod {
  readonly from: LocalMs | null;
  readonly to: LocalMs;
}

/** After a connection is made, it takes up to this long (ms) until the streams of a large cluster have been read. */
const firstReading: DurationMs = 30_000;

/** A server that does not respond is known to be down after this long (ms). */
const timeToMiss: DurationMs = 10_000;

/** When the trouble that a model shows began. `gap`: the latest time in which Conclave was not watching. */
export function beginOf(model: ClusterModel, gap: UnwatchedPeriod): IncidentTime {
  const lastResponses = model.summary.unresponsive.map(({ since }) => since);
  const times = lastResponses.length > 0 ? lastResponses : leaderlessSince(model);
  const at = localMs(times.reduce<number>((first, time) => Math.min(first, time ?? first), model.now));
  const hasLastResponse = lastResponses.length > 0 && !lastResponses.includes(null);
  if (hasLastResponse) {
    const isAnnounced = [...model.servers.values()].some(
      ({ presence }) => presence.kind === 'silent' && presence.since === at && presence.announced === 'shutdown',
    );
    const wasMissed = gap.from !== null && at < gap.from - timeToMiss;
    // It may have responded to others for as long as Conclave was not asking.
    return at < gap.to && !isAnnounced && !wasMissed ? { kind: 'unseen', from: at, at: gap.to } : { kind: 'seen', at };
  }
  return at < gap.to + firstReading ? { kind: 'unseen', from: gap.from, at } : { kind: 'seen', at };
}

function leaderlessSince({ metas, streams, now }: ClusterModel): readonly (LocalMs | null)[] {
  const groups = [...metas.values(), ...[...streams.values()].filter(isUnavailable).map(({ group }) => group)];
  return groups.map(({ leadership }) =>
    (leadership.kind === 'electing' || leadership.kind === 'noQuorum') && isStuck(leadership, now)
      ? leadership.since
      : null,
  );
}

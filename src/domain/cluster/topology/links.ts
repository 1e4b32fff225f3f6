import { add, type Count } from '#domain/base/count.ts';
import type { AccountId, ClusterName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { markOf, stateOf } from './link-status.ts';
import type { LinkEndStatus, LinkKind, TopologyLink } from './topology-model.ts';

/** One end's measurements of a link. */
export interface LinkMeasurement {
  readonly connections: number;
  readonly accounts: readonly AccountId[];
  readonly rtts: readonly DurationMs[];
  readonly pendingBytes: Count;
  readonly compression: string | null;
}

export interface LinkEnds {
  readonly kind: LinkKind;
  readonly from: ServerName;
  readonly to: ServerName | null;
  readonly fromCluster: ClusterName | null;
  readonly toCluster: ClusterName | null;
  readonly endStatuses: readonly [LinkEndStatus, LinkEndStatus];
  /** From the ends that list the link. */
  readonly readings: readonly LinkMeasurement[];
}

/** No NATS server or cluster name contains this. */
const separator = '\n';

function linkKey(kind: LinkKind, from: string, to: string): string {
  return [kind, from, to].join(separator);
}

/** Builds a link from its two ends' reports. Both see the same connections, so their counts are never added. */
export function linkOf({ readings, ...ends }: LinkEnds): TopologyLink {
  const { kind, from, to, toCluster, endStatuses } = ends;
  const state = stateOf(kind, endStatuses);
  const rtts = readings.flatMap((reading) => reading.rtts).sort((a, b) => a - b);
  return {
    key: linkKey(kind, from, to ?? toCluster ?? ''),
    ...ends,
    state,
    mark: markOf(kind, state, endStatuses),
    connections: Math.max(0, ...readings.map(({ connections }) => connections)),
    accounts: [...new Set(readings.flatMap(({ accounts }) => accounts))].sort(),
    rtt: rtts[Math.floor((rtts.length - 1) / 2)] ?? null,
    slowest: rtts.at(-1) ?? null,
    outlier: null,
    pendingBytes: readings.reduce<Count>((sum, { pendingBytes }) => add(sum, pendingBytes), 0),
    compression: readings.find(({ compression }) => compression !== null)?.compression ?? null,
  };
}

import type { DurationMs } from '#domain/base/time.ts';
import type { TopologyLink, TopologyLinkState } from './topology-model.ts';

/** Totals for links of one kind. */
export interface LinkTally {
  /** Links that exist or should. */
  readonly of: number;
  /** Links listed by both ends, or by the only end that can be polled. `null`: no link's state is known. */
  readonly up: number | null;
  readonly states: Readonly<Record<TopologyLinkState, number>>;
  readonly outliers: number;
  /** Their connections, both pooled and dedicated to an account. */
  readonly connections: number | null;
  /** The median and the longest of the measured round-trip times. */
  readonly rtt: DurationMs | null;
  readonly slowest: DurationMs | null;
}

const none: Readonly<Record<TopologyLinkState, number>> = {
  both: 0,
  oneEnd: 0,
  oneWay: 0,
  missing: 0,
  ended: 0,
  unknown: 0,
};

export function linkTallyOf(links: readonly TopologyLink[]): LinkTally {
  const states = { ...none };
  for (const { state } of links) states[state] += 1;
  const rtts = links.flatMap(({ rtt }) => (rtt === null ? [] : [rtt])).sort((a, b) => a - b);
  const isUnknown = links.length > 0 && states.unknown === links.length;
  return {
    of: links.length,
    up: isUnknown ? null : links.filter(isUp).length,
    states,
    outliers: links.filter(({ outlier }) => outlier !== null).length,
    connections: isUnknown ? null : links.reduce((sum, link) => sum + connectionsOf(link), 0),
    rtt: rtts[Math.floor((rtts.length - 1) / 2)] ?? null,
    slowest: rtts.at(-1) ?? null,
  };
}

/** Whether the link is up, as far as its ends can be polled. A slow link is up too. */
export function isUp({ state, mark }: TopologyLink): boolean {
  return state === 'both' || (state === 'oneEnd' && mark === 'ok');
}

/** True unless the link is up with a normal round-trip time. */
export function hasIssue({ mark }: TopologyLink): boolean {
  return mark !== 'ok';
}

/** A route also counts its dedicated account connections; a leaf connection already belongs to an account. */
export function connectionsOf({ kind, connections, accounts }: TopologyLink): number {
  return kind === 'route' ? connections + accounts.length : connections;
}

import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import type { ListedItem } from '#domain/replies/listed.ts';

/** What the leaders of an account's streams say of each server. */
export type PeerSightings = ReadonlyMap<ServerName, PeerSighting>;

export interface PeerSighting {
  readonly cluster: ClusterName | null;
  /** When it last answered as a leader, or was seen by one. */
  readonly seenAt: LocalMs | null;
  /** When a leader last said that it does not see it. */
  readonly missedAt: LocalMs | null;
}

/** A leader, even a new one, sees each living follower within this time (ms). */
const contactTime: DurationMs = 3000;

export function withSightings(
  known: PeerSightings,
  items: Iterable<ListedItem<ReportedStream>>,
  askedAt: LocalMs,
): PeerSightings {
  const next = new Map(known);
  const note = (name: ServerName, { cluster, seenAt, missedAt }: PeerSighting) => {
    const before = next.get(name);
    next.set(name, {
      cluster: cluster ?? before?.cluster ?? null,
      seenAt: later(seenAt, before?.seenAt),
      missedAt: later(missedAt, before?.missedAt),
    });
  };
  for (const item of items) {
    if (item.kind === 'missing')
      for (const name of item.holders) note(name, { cluster: null, seenAt: null, missedAt: askedAt });
    if (item.kind !== 'reported' || item.detail.group?.leader == null) continue;
    const { cluster, leader, leaderSince, replicas } = item.detail.group;
    const isNew = (item.time ?? askedAt) - (leaderSince ?? item.detail.created ?? 0) < contactTime;
    note(leader, { cluster, seenAt: askedAt, missedAt: null });
    for (const row of replicas) {
      if (row.name === null) continue;
      const isMissed = !isNew && !row.pending && (row.active ?? Infinity) > contactTime;
      const seenAt = row.active === null ? null : localMs(askedAt - row.active);
      note(row.name, { cluster, seenAt, missedAt: isMissed ? askedAt : null });
    }
  }
  return next;
}

function later(one: LocalMs | null, other: LocalMs | null = null): LocalMs | null {
  return one === null || (other !== null && other > one) ? other : one;
}

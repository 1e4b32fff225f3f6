import { localMs } from '#domain/base/time.ts';
import type { StreamingFacts } from './facts.ts';
import type { JudgedMember } from './members.ts';
import { configuredPatterns } from './sightings.ts';
import type { ChannelList, ChannelPartition } from './system.ts';

/** The members that stand for the same channels. */
export interface ChannelShare {
  /** Empty: all channels. */
  readonly patterns: readonly string[];
  /** The one that serves them, or last did, comes first. */
  readonly members: readonly JudgedMember[];
}

export function sharesOf(members: readonly JudgedMember[]): readonly ChannelShare[] {
  const configured = members.filter(({ wasActive }) => wasActive).map(({ sightings }) => configuredPatterns(sightings));
  // A monitoring port does not tell a partition from limits for some channels, but its neighbours have other ones.
  const isPartitioned = members.some(({ sightings }) => sightings.process?.isActive === true)
    ? members.some(({ sightings }) => (sightings.process?.patterns.length ?? 0) > 0)
    : new Set(configured.map((patterns) => patterns.join(' ')).filter((key) => key !== '')).size > 1;
  const shares = new Map<string, ChannelShare>();
  for (const one of members.toSorted(byClaim)) {
    const served = one.sightings.process?.patterns ?? [];
    const patterns = !isPartitioned || served.length > 0 ? served : configuredPatterns(one.sightings);
    if (isPartitioned && patterns.length === 0) continue;
    const key = patterns.join(' ');
    shares.set(key, { patterns, members: [...(shares.get(key)?.members ?? []), one] });
  }
  return [...shares.values()];
}

export function partitionsOf(shares: readonly ChannelShare[]): readonly ChannelPartition[] {
  return shares.flatMap(({ patterns, members: [first] }) =>
    first && patterns.length > 0 ? [{ member: first.member.name, patterns, isServed: isActive(first) }] : [],
  );
}

/** Channels that nobody serves at the moment stay in the list, as they were last reported. */
export function channelsOf(shares: readonly ChannelShare[], facts: StreamingFacts): ChannelList | null {
  const listers = shares.flatMap(({ members }) => {
    const listing = members.filter((one) => listingOf(one) !== null);
    const active = listing.filter(isActive);
    return active.length > 0 ? active : listing.slice(0, 1);
  });
  const listings = listers.flatMap((one) => listingOf(one) ?? []);
  if (listings.length === 0) return null;
  const isCurrent = (one: JudgedMember) => {
    const [listing, monitor] = [listingOf(one), one.sightings.monitor];
    if (listing === null || monitor?.failure !== null || listing.serverId !== monitor.server?.serverId) return false;
    return listing.isComplete && listing.at >= facts.watchedSince;
  };
  const areAllListed = shares.every(
    ({ members }) => members.some(isActive) && members.filter(isActive).every(isCurrent),
  );
  const isPartitioned = shares.some(({ patterns }) => patterns.length > 0);
  const mayMissPartition =
    (facts.ping?.responders ?? 0) > listings.length ||
    (isPartitioned && facts.monitors.some(({ server }) => server === null));
  return {
    at: localMs(Math.min(...listings.map(({ at }) => at))),
    isComplete: areAllListed && !mayMissPartition,
    channels: listings.flatMap(({ channels }) => channels),
  };
}

const isActive = ({ member }: JudgedMember) => member.role === 'active';
const listingOf = ({ sightings }: JudgedMember) => sightings.monitor?.listing ?? null;

function byClaim(a: JudgedMember, b: JudgedMember): number {
  return (
    Number(isActive(b)) - Number(isActive(a)) ||
    Number(b.wasActive) - Number(a.wasActive) ||
    (b.member.lastSeenAt ?? 0) - (a.member.lastSeenAt ?? 0)
  );
}

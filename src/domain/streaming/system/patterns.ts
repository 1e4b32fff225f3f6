import { isPublishSubject, isSendable, isSubset, subjectsOverlap } from '#domain/base/subjects.ts';
import type { ChannelPartition } from './system.ts';

/** One pattern of one server. */
export interface ChannelClaim {
  readonly member: string;
  readonly pattern: string;
  readonly isServed: boolean;
}

/** Two running servers that both store and deliver the messages of some channels. */
export interface PatternOverlap {
  readonly first: ChannelClaim;
  readonly second: ChannelClaim;
  /** A channel that both take. */
  readonly example: string;
}

/**
 * Like `IsChannelNameValid`, for a name that can also be sent in a subject.
 * https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/util/util.go#L162
 */
export function isChannelName(name: string): boolean {
  return isPublishSubject(name) && isSendable(name) && !/[*>/]/u.test(name);
}

export function claimsOf(partitions: readonly ChannelPartition[]): readonly ChannelClaim[] {
  return partitions.flatMap(({ member, patterns, isServed }) =>
    patterns.map((pattern) => ({ member, pattern, isServed })),
  );
}

/** The servers whose patterns match a channel, running or not, each with the first such pattern. */
export function takersOf(partitions: readonly ChannelPartition[], channel: string): readonly ChannelClaim[] {
  return partitions.flatMap(({ member, patterns, isServed }) => {
    const pattern = patterns.find((one) => isSubset(channel, one));
    return pattern === undefined ? [] : [{ member, pattern, isServed }];
  });
}

/** The servers refuse only a pattern that contains another's, so they miss `a.*.c` beside `a.b.*`. */
export function overlapsOf(partitions: readonly ChannelPartition[]): readonly PatternOverlap[] {
  const served = partitions.filter(({ isServed }) => isServed);
  return served.flatMap((partition, index) => {
    const others = claimsOf(served.slice(index + 1));
    return claimsOf([partition]).flatMap((first) =>
      others
        .filter((second) => subjectsOverlap(first.pattern, second.pattern))
        .map((second) => ({ first, second, example: channelOfBoth(first.pattern, second.pattern) })),
    );
  });
}

function channelOfBoth(first: string, second: string): string {
  const [left, right] = [first.split('.'), second.split('.')];
  return Array.from(
    { length: Math.max(left.length, right.length) },
    (_, index) => [left[index], right[index]].find((token) => token !== undefined && !/^[*>]$/u.test(token)) ?? 'x',
  ).join('.');
}

/** The patterns of servers that are not serving, unless a running one has taken them over. */
export function unservedClaims(partitions: readonly ChannelPartition[]): readonly ChannelClaim[] {
  const claims = claimsOf(partitions);
  const served = claims.filter(({ isServed }) => isServed);
  return claims.filter((claim) => !claim.isServed && !served.some(({ pattern }) => isSubset(claim.pattern, pattern)));
}

/** Those of the channels that no running server takes. */
export function unservedChannels(
  partitions: readonly ChannelPartition[],
  channels: readonly string[],
): readonly string[] {
  if (partitions.length === 0) return [];
  return [...new Set(channels)].filter((channel) => !takersOf(partitions, channel).some(({ isServed }) => isServed));
}

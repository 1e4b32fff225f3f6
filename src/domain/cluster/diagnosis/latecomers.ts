import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** Members that fail within this time of the first belong to the event that formed their group (ms). */
const sameEvent: DurationMs = 60_000;

/** Those that joined their group later, newest first, and then the others in their order. */
export function latecomersFirst<Member>(
  members: readonly [Member, ...Member[]],
  sinceOf: (member: Member) => LocalMs,
): readonly [Member, ...Member[]] {
  const formed = members.reduce((first, member) => Math.min(first, sinceOf(member)), Infinity) + sameEvent;
  const joined = (member: Member) => Math.max(sinceOf(member), formed);
  const sorted: [Member, ...Member[]] = [...members];
  return sorted.sort((a, b) => joined(b) - joined(a));
}

/** Two members of one group that were both last seen active have either followed each other, or are rivals. */
import type { JudgedMember } from './members.ts';
import { configuredPatterns } from './sightings.ts';

/** Whether they have been active at the same time. */
export function areRivals(a: JudgedMember, b: JudgedMember): boolean {
  const [first, second] = [activeSpan(a), activeSpan(b)];
  return first !== null && second !== null && first.to > second.from && second.to > first.from && areOfOneGroup(a, b);
}

/** A takeover can be reported before the crash that caused it. The earlier server's role is unknown until its next poll. */
export function withoutPredecessors(members: readonly JudgedMember[]): readonly JudgedMember[] {
  const active = members.filter(({ member }) => member.role === 'active');
  return members.map((one) =>
    active.includes(one) && active.some((other) => other !== one && hasTakenOver(other, one))
      ? { ...one, member: { ...one.member, role: 'unknown' } }
      : one,
  );
}

function hasTakenOver(later: JudgedMember, earlier: JudgedMember): boolean {
  const [first, second] = [activeSpan(earlier), activeSpan(later)];
  if (first === null || second === null) return false;
  // A span is from the first response to the latest request, so those of a single poll each end before the other begins.
  return first.to < second.from && first.from <= second.to && areOfOneGroup(earlier, later);
}

function areOfOneGroup(a: JudgedMember, b: JudgedMember): boolean {
  if (a.member.group !== null && b.member.group !== null) return a.member.group === b.member.group;
  // The heartbeats of a server that is cut off do not arrive. Partitions differ in their channels.
  if (a.member.store === null || b.member.store === null) return false;
  return configuredPatterns(a.sightings).join(' ') === configuredPatterns(b.sightings).join(' ');
}

function activeSpan({ sightings: { monitor, heartbeat } }: JudgedMember): { from: number; to: number } | null {
  const server = monitor?.server;
  const span = server?.isFaultTolerant === true && server.role === 'active' ? server : heartbeat;
  return span ? { from: span.firstAt, to: span.at } : null;
}

import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamingFacts } from './facts.ts';
import type { JudgedMember } from './members.ts';
import { areRivals } from './succession.ts';
import type { StreamingService, UnservedReason } from './system.ts';

/** Another server's URL takes less than this, so a longer wait means that none is reachable. */
const reconnectTime: DurationMs = 1000;

/** `clusterIds`: how many have been seen. */
export function serviceOf(
  facts: StreamingFacts,
  members: readonly JudgedMember[],
  clusterIds: number,
  now: LocalMs,
): StreamingService {
  const active = members.filter(({ member }) => member.role === 'active');
  const rivals = active.filter((one) => active.some((other) => other !== one && areRivals(one, other)));
  if (rivals.length > 0) return { kind: 'twoActive', members: rivals.map(({ member }) => member.name), since: now };
  const { ping } = facts;
  if (ping?.result === 'replied') return { kind: 'served', since: now };
  const has = (role: 'frozen' | 'gone') => members.some(({ member, wasActive }) => wasActive && member.role === role);
  // Any subscriber to `>` turns "no responders" into silence.
  if (ping?.result === 'silence' && (has('frozen') || active.length > 0 || !has('gone')))
    return { kind: 'unserved', reason: 'activeFrozen', since: now };
  // Our own connection may be to another account, or to a part of the cluster that is cut off.
  const isConfirmed = ({ sightings: { monitor } }: JudgedMember) =>
    monitor?.failure === null && monitor.server?.role === 'active' && monitor.server.at >= (ping?.since ?? 0);
  if (active.some(isConfirmed)) return { kind: 'served', since: now };
  const reason = has('frozen') ? 'activeFrozen' : absenceOf(facts, members, clusterIds, now);
  return reason === null ? { kind: 'unknown', since: now } : { kind: 'unserved', reason, since: now };
}

/** `null`: an active server may be there, unseen. */
function absenceOf(
  { ping, link, monitors, processes, watchedSince }: StreamingFacts,
  members: readonly JudgedMember[],
  clusterIds: number,
  now: LocalMs,
): UnservedReason | null {
  const isRunning = members.some(({ member }) => member.role === 'standby' || member.role === 'active');
  if (monitors.some(({ failure, server }) => failure === null && (server?.at ?? 0) < watchedSince)) return null;
  if (ping !== null) return isRunning ? 'onlyStandbys' : 'noServers';
  if (isRunning) {
    const isAccountedFor = monitors.every(({ failure, server }) => failure === null || server !== null);
    const areStandbys = members.every(({ member }) => member.role !== 'active' && member.role !== 'unknown');
    return monitors.length > 0 && isAccountedFor && areStandbys ? 'onlyStandbys' : null;
  }
  if (link.state === 'live') return processes !== null && clusterIds === 0 ? 'noServers' : null;
  const isCutOff = link.state === 'reconnecting' && now - link.since >= reconnectTime;
  return isCutOff && monitors.every(({ failure }) => failure !== null) ? 'noServers' : null;
}

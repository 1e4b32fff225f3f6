import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { StreamingFacts } from './facts.ts';
import type { Sightings } from './sightings.ts';
import type { StreamingMember } from './system.ts';

/** A member, with what the other parts of the picture need to know about it. */
export interface JudgedMember {
  readonly member: StreamingMember;
  readonly sightings: Sightings;
  /** In its latest report, however old. */
  readonly wasActive: boolean;
}

export function judgeMember(sightings: Sightings, facts: StreamingFacts): JudgedMember {
  const { monitor, heartbeat, process } = sightings;
  const server = monitor?.server;
  const reports = [
    ...(server ? [{ at: server.at, role: server.role }] : []),
    ...(process ? [{ at: process.at, role: process.isActive ? 'active' : 'standby' } as const] : []),
  ];
  // Heartbeats begin while the store is being recovered, so they count only where nothing else is known.
  const reported = reports.sort((a, b) => b.at - a.at)[0]?.role ?? 'active';
  const seenAt = latest(server?.at, heartbeat?.at, process?.at);
  // An external NATS server goes on listing the connections of a frozen process.
  const aliveAt = latest(server?.at, heartbeat?.at, process?.isEmbedded === true ? process.at : undefined);
  const wasActive = reported === 'active';
  const lost = lossOf(sightings, facts, { seenAt, aliveAt, wasActive });
  const isWatched = monitor?.failure === null || facts.link.state === 'live';
  const member: StreamingMember = {
    key: server?.serverId ?? process?.key ?? heartbeat?.serverId ?? '',
    name: server?.embedded?.name ?? (monitor ? hostOf(monitor.url) : (process?.name ?? heartbeat?.serverId ?? '')),
    role: lost ?? (isWatched && seenAt >= facts.watchedSince ? reported : 'unknown'),
    group: heartbeat?.group ?? process?.group ?? null,
    activeSince: heartbeat?.activeSince ?? null,
    lastSeenAt: lost === 'frozen' && aliveAt > 0 ? aliveAt : seenAt,
    monitor: monitor?.url ?? null,
    version: server?.version ?? null,
    clients: monitor?.failure === null && lost === null ? (server?.clients ?? null) : null,
    store: server?.store ?? null,
  };
  return { member, sightings, wasActive };
}

interface LastSigns {
  readonly seenAt: LocalMs;
  readonly aliveAt: LocalMs;
  readonly wasActive: boolean;
}

/** A source that misses a server is overruled by any other that has seen it since. */
function lossOf(
  { monitor, heartbeat, process }: Sightings,
  { ping, vacantAt, heartbeats }: StreamingFacts,
  { seenAt, aliveAt, wasActive }: LastSigns,
): 'gone' | 'frozen' | null {
  const failure = monitor?.failure;
  const isPingSilent = wasActive && ping?.result === 'silence';
  if (failure?.kind === 'silent' && failure.since > aliveAt) return 'frozen';
  if (failure && failure.kind !== 'silent' && failure.since > seenAt) return 'gone';
  if (process?.loss && process.loss.since > seenAt)
    return process.loss.kind === 'unlisted' && isPingSilent ? 'frozen' : 'gone';
  if (wasActive && vacantAt !== null && vacantAt > seenAt) return 'gone';
  if (isPingSilent && ping.since > aliveAt) return 'frozen';
  if (heartbeat === undefined || monitor?.failure === null) return null;
  const { clusterId, group } = heartbeat;
  if (heartbeats.some((one) => one.clusterId === clusterId && one.group === group && one.firstAt > seenAt))
    return 'gone';
  if (heartbeat.hasCeased && aliveAt - heartbeat.at < 2000) return process?.loss === null ? 'frozen' : 'gone';
  return null;
}

/** A server that was frozen before it could say anything about itself. */
export function silentMember(url: string): StreamingMember {
  return {
    ...{ key: url, name: hostOf(url), role: 'frozen', monitor: url },
    ...{ group: null, activeSince: null, lastSeenAt: null, version: null, clients: null, store: null },
  };
}

function hostOf(origin: string): string {
  return origin.replace(/^\w+:\/\//, '');
}

function latest(...times: readonly (LocalMs | undefined)[]): LocalMs {
  return localMs(Math.max(...times.map((time) => time ?? 0)));
}

import type { HeartbeatFacts, MonitorFacts, ProcessFacts, StreamingFacts } from './facts.ts';

/** What each source says about one and the same server. At least one is set. */
export interface Sightings {
  monitor?: MonitorFacts;
  heartbeat?: HeartbeatFacts;
  process?: ProcessFacts;
}

/** Joins the sources, which share no identifier. `clusterId` is `null` while only standbys have been seen. */
export function sightingsOf(facts: StreamingFacts, clusterId: string | null): readonly Sightings[] {
  const heartbeats = facts.heartbeats.filter((one) => one.clusterId === clusterId);
  const all: Sightings[] = facts.monitors
    .filter((monitor) => monitor.server !== null && !isOfOtherCluster(monitor, facts, clusterId))
    .map((monitor) => {
      const heartbeat = heartbeats.find(({ serverId }) => serverId === monitor.server?.serverId);
      return heartbeat ? { monitor, heartbeat } : { monitor };
    });

  let processes = (facts.processes ?? []).filter((one) => one.clusterId === clusterId);
  for (const isSame of [embeds, hasSameName, playsSameRole, tookOverAndEnded]) {
    processes = processes.filter((process) => {
      const same = all.find((one) => one.process === undefined && isSame(one, process));
      if (same) same.process = process;
      return same === undefined;
    });
  }
  // One that has left is most likely a server with a monitoring port, before its restart.
  const isCovered = all.some(({ process }) => process === undefined);
  all.push(...processes.filter(({ loss }) => loss === null || !isCovered).map((process) => ({ process })));

  for (const heartbeat of heartbeats.toSorted((a, b) => b.at - a.at)) {
    if (all.some((one) => one.heartbeat === heartbeat)) continue;
    const inGroup = all.filter((one) => (one.heartbeat ?? one.process)?.group === heartbeat.group);
    const [sender] = inGroup
      .filter((one) => !one.monitor && !one.heartbeat && one.process?.isActive && one.process.at >= heartbeat.firstAt)
      .sort((a, b) => (b.process?.at ?? 0) - (a.process?.at ?? 0));
    // If the group's connections are listed, their next report will say which member it is.
    const isAccountedFor = inGroup.some((one) => one.process ?? (one.heartbeat?.firstAt ?? 0) >= heartbeat.at);
    if (sender) sender.heartbeat = heartbeat;
    else if (!isAccountedFor) all.push({ heartbeat });
  }
  return all;
}

/** A standby does not report its cluster id, but its connections do. */
export function isOfOtherCluster({ server }: MonitorFacts, facts: StreamingFacts, clusterId: string | null): boolean {
  const own = facts.processes?.find((one) => one.isEmbedded && one.natsServerId === server?.embedded?.id);
  return (server?.clusterId ?? own?.clusterId ?? clusterId) !== clusterId;
}

/** Sorted. Only in a partitioned system are these the channels that it serves. */
export function configuredPatterns({ monitor }: Sightings): readonly string[] {
  return monitor?.server?.store?.channelLimits.map(({ pattern }) => pattern).sort() ?? [];
}

function embeds({ monitor }: Sightings, process: ProcessFacts): boolean {
  return process.isEmbedded && monitor?.server?.embedded?.id === process.natsServerId;
}

/** One source has noticed a restart before the other. */
function hasSameName({ monitor }: Sightings, process: ProcessFacts): boolean {
  return monitor?.server?.embedded?.name === process.name;
}

/** Servers on an external NATS server can be told apart only by what they do. */
function playsSameRole(sightings: Sightings, process: ProcessFacts): boolean {
  const { monitor, heartbeat } = sightings;
  if (!monitor?.server || (process.isEmbedded && !process.name.includes(':'))) return false;
  if (process.loss !== null && monitor.failure === null) return false;
  if (heartbeat && heartbeat.group !== process.group) return false;
  if (process.isActive !== (monitor.server.role === 'active')) {
    // The sources report a takeover at different times.
    return !process.isActive && process.at <= monitor.server.firstAt;
  }
  return process.patterns.length === 0 || process.patterns.join(' ') === configuredPatterns(sightings).join(' ');
}

/** A standby on an external NATS server, whose port failed before it could report its takeover. */
function tookOverAndEnded({ monitor }: Sightings, { isEmbedded, isActive, at }: ProcessFacts): boolean {
  if (monitor?.server?.role !== 'standby' || monitor.failure === null) return false;
  return !isEmbedded && isActive && monitor.server.at <= at && at <= monitor.failure.since;
}

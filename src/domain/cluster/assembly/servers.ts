import { approximate, compare, subtract, type Count } from '#domain/base/count.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import { upSinceOf, type Alarms, type ServerFacts } from '#domain/cluster/facts/facts.ts';
import type { Assessment } from '#domain/cluster/model/assessment.ts';
import type {
  HealthMark,
  MessageRate,
  MetaGroup,
  MetaRole,
  ServerHealth,
  ServerModel,
} from '#domain/cluster/model/cluster-model.ts';
import { isUnhealthy } from '#domain/cluster/model/health.ts';
import { isInLameDuck, isLate } from '#domain/cluster/model/presence.ts';
import { isNearlyFull } from '#domain/cluster/model/storage.ts';
import type { ServerTally, StreamTally } from '#domain/cluster/model/tally.ts';
import { responseTimeOf } from './response-time.ts';
import { serverHealthOf } from './server-health.ts';
import type { AssemblyContext, ServerSnapshot } from './server-snapshots.ts';

export function assembleServers(
  context: AssemblyContext,
  metas: ReadonlyMap<DomainName, MetaGroup>,
  { servers: tallies }: StreamTally,
  assessment: Assessment,
  previous: ReadonlyMap<ServerName, ServerModel> | undefined,
): ReadonlyMap<ServerName, ServerModel> {
  const servers = new Map<ServerName, ServerModel>();
  for (const snapshot of context.snapshots.values()) {
    const before = previous?.get(snapshot.name);
    const fresh = serverModel(context, snapshot, metas.get(snapshot.domain), tallies.get(snapshot.name), before);
    servers.set(snapshot.name, keepIdentity(before, { ...fresh, ...assessment.servers.get(snapshot.name) }));
  }
  return servers;
}

function serverModel(
  { facts: { alarms, api }, now, rounds, partitioned }: AssemblyContext,
  snapshot: ServerSnapshot,
  meta: MetaGroup | undefined,
  own: ServerTally | undefined,
  before: ServerModel | undefined,
): ServerModel {
  const { name, facts, ownPresence: presence, lastSeen, domain, sighting } = snapshot;
  const info = facts?.info ?? null;
  const statsz = facts?.statsz[0] ?? null;
  const metaRole = metaRoleOf(name, meta);
  const health = serverHealthOf(snapshot, before?.health ?? null, now);
  const seenBy = partitioned.get(name);
  return {
    name,
    id: info?.id ?? null,
    version: info?.version ?? null,
    cluster: info?.cluster ?? sighting?.cluster ?? null,
    domain,
    tags: info?.tags ?? [],
    presence,
    ...(seenBy === undefined ? {} : { seenBy }),
    mark: markOf(snapshot, metaRole, health),
    lastSeen,
    responseTime: responseTimeOf(snapshot, rounds),
    jetstream: sighting ? true : (info?.jetstream ?? null),
    ...(sighting && { isByLeaders: true }),
    load: statsz?.load ?? null,
    loadAt: statsz?.load ? statsz.stamp.at : null,
    messageRate: messageRate(snapshot),
    started: statsz?.started ?? null,
    upSince: statsz && upSinceOf(statsz),
    ...(facts && snapshot.responding && isStatszOfEndedProcess(facts) && { isStartOutdated: true }),
    totals: facts?.totals?.value ?? null,
    totalsAt: facts?.totals?.stamp.at ?? null,
    isDisabled: facts?.disabled != null,
    ...alarmsOf(facts, alarms),
    health,
    metaRole,
    ...replicaCountsOf(snapshot, own, api?.triedAt != null),
  };
}

/** A reply to the liveness poll does not count as details, so `info` may still be that of a process that has shut down. */
function isStatszOfEndedProcess({ statsz: [latest], info, departure }: ServerFacts): boolean {
  if (latest === undefined) return false;
  const { id, at } = latest.stamp;
  return id !== info?.id || (departure?.how === 'shutdown' && departure.stamp.id === id && departure.at >= at);
}

/** After a full disk only a restart re-enables JetStream. A later reply that shows it enabled also clears the alarm. */
function alarmsOf(facts: ServerFacts | null, alarms: Alarms): Pick<ServerModel, 'outOfStorage' | 'apiLimit'> {
  if (facts === null) return { outOfStorage: null, apiLimit: null };
  const { info, name, totals } = facts;
  const full = alarms.outOfStorage.get(name);
  const isOver =
    !full || full.advisory.run !== info?.id || (totals?.value.disabled === false && totals.stamp.at > full.at);
  const limit = alarms.apiLimitReached.get(name);
  return {
    outOfStorage: isOver ? null : full.at,
    apiLimit: limit ? { at: limit.at, dropped: limit.advisory.dropped } : null,
  };
}

/**
 * The counts are unknown if the server's stream report is missing or undecodable. If it is not responding, uses what
 * other servers report.
 */
function replicaCountsOf({ facts, responding }: ServerSnapshot, own: ServerTally | undefined, isListed: boolean) {
  const isRead =
    facts !== null && (facts.full.length > 0 || facts.accounts.size > 0 || facts.info?.jetstream === false);
  if (!isRead && !isListed) {
    const fromOthers = responding ? undefined : own;
    return {
      leads: null,
      replicaCount: fromOthers?.replicaCount ?? null,
      singleReplicaCount: fromOthers?.singleReplicaCount || null,
    };
  }
  const { leads = 0, replicaCount = 0, singleReplicaCount = 0 } = own ?? {};
  return { leads: responding ? leads : null, replicaCount, singleReplicaCount };
}

/** Measured between the last two STATSZ of the same run. */
function messageRate({ facts }: ServerSnapshot): MessageRate | null {
  const [latest, before] = facts?.statsz ?? [];
  if (!latest?.load || !before?.load || latest.stamp.id !== before.stamp.id) return null;
  const span = latest.stamp.time - before.stamp.time;
  const rateOf = (now: Count | null, then: Count | null) => {
    const received = now === null || then === null ? -1 : subtract(now, then);
    return span > 0 && compare(received, 0) >= 0 ? (approximate(received) * 1000) / span : null;
  };
  const [now, then] = [latest.load, before.load];
  const all = rateOf(now.receivedMessages, then.receivedMessages);
  return all === null ? null : { all, clients: rateOf(now.clientMessages, then.clientMessages) };
}

/** Uses only the leader's peer list. */
function metaRoleOf(name: ServerName, meta: MetaGroup | undefined): MetaRole {
  if (!meta || meta.leadership.kind !== 'led') return 'unknown';
  if (meta.leadership.by === name) return 'leader';
  return meta.peers.some(({ server }) => server === name) ? 'member' : 'notMember';
}

function markOf(
  { ownPresence: presence, facts }: ServerSnapshot,
  metaRole: MetaRole,
  health: ServerHealth | null,
): HealthMark {
  if (presence.kind !== 'answering') return 'unknown';
  const stores = facts?.info?.jetstream === true;
  if (stores && (metaRole === 'notMember' || facts.disabled !== null)) return 'warn';
  const totals = facts?.totals?.value;
  if (totals && isNearlyFull(totals.storage, totals.maxStorage)) return 'warn';
  if (isUnhealthy(health)) return 'warn';
  if (isLate(presence)) return 'unknown';
  return isInLameDuck(presence) ? 'busy' : 'ok';
}

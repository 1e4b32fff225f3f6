import type { ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { ApiFacts } from '#domain/cluster/facts/api-facts.ts';
import type { ServerFacts } from '#domain/cluster/facts/facts.ts';
import type { PeerSighting } from '#domain/cluster/facts/peer-sightings.ts';
import { blockKey, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import type { Presence } from '#domain/cluster/model/cluster-model.ts';
import { isLate, isNotResponding, neverSeenPresence, presenceClass } from '#domain/cluster/model/presence.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type { AssemblyContext, ServerSnapshot } from '#domain/cluster/assembly/server-snapshots.ts';
import { listedHolders } from './group.ts';

/** A leader sees a living follower every second (ms). */
const freshContact: DurationMs = 2500;
/** A leader sees a server until it dies, while Conclave last saw it up to two liveness polls earlier (ms). */
const margin: DurationMs = 4000;
/** The largest accounts are listed every 30 s (ms). */
const maxListAge: DurationMs = 90_000;
/** No meta group says whether a silent server that holds nothing was removed, so it is shown for this long (ms). */
const lingering: DurationMs = 600_000;

/** Adds the servers that only the account's streams name, and drops those that no longer concern the account. */
export function withListedServers(context: AssemblyContext, api: ApiFacts, inventory: Inventory): AssemblyContext {
  const holders = holdersOf(api, inventory);
  const names = [...new Set([...context.snapshots.keys(), ...holders])].sort();
  const snapshots = names.flatMap((name) => {
    const own = context.snapshots.get(name);
    if (own && isOwnWordValid(own, api)) return holders.has(name) || matters(own, context) ? [own] : [];
    return holders.has(name) ? [byLeaders(name, context, api)] : [];
  });
  return {
    ...context,
    snapshots: new Map(snapshots.map((one) => [one.name, one])),
    peerNames: new Map(names.map((name) => [peerIdOf(name), name])),
  };
}

/** Whether the liveness poll reaches the servers that store the account's streams. */
export function seesAllServers({ facts }: AssemblyContext, { account }: ApiFacts): boolean {
  const isOwn = ({ info }: ServerFacts) => info?.jetstream === true && info.domain === account.domain;
  return account.hasPings && [...facts.servers.values()].some(isOwn);
}

function isOwnWordValid({ name, ownPresence: presence }: ServerSnapshot, { account, sightings }: ApiFacts): boolean {
  if (!account.hasPings) return !isNotResponding(presence) && !isLate(presence);
  return presence.kind !== 'silent' || (sightings.get(name)?.seenAt ?? 0) <= presence.since + margin;
}

/** A server without a `server_name` never comes back under its name. */
function matters({ name, presence, facts }: ServerSnapshot, { now }: AssemblyContext): boolean {
  if (presence.kind !== 'silent') return true;
  return facts?.info?.jetstream === true && String(facts.info.id) !== name && now - presence.since < lingering;
}

function byLeaders(name: ServerName, context: AssemblyContext, api: ApiFacts): ServerSnapshot {
  const sighting = api.sightings.get(name) ?? { cluster: null, seenAt: null, missedAt: null };
  const presence = presenceByLeaders(sighting, context, api);
  return {
    name,
    domain: api.account.domain,
    facts: null,
    sighting,
    presence,
    ownPresence: presence,
    responding: presence.kind === 'answering',
    lastSeen: sighting.seenAt,
    missedAt: null,
    signature: presenceClass(presence),
  };
}

/** Only a whole pass over the list shows that no leader sees a server. */
function presenceByLeaders({ seenAt, missedAt }: PeerSighting, context: AssemblyContext, api: ApiFacts): Presence {
  const { live, now, facts, rounds } = context;
  const { triedAt } = api;
  if (!live || triedAt === null || triedAt < facts.link.downAt || now - triedAt > maxListAge)
    return { kind: 'unknown' };
  if (seenAt !== null && seenAt >= triedAt - freshContact) return { kind: 'answering' };
  const isMissed = (missedAt !== null && missedAt >= triedAt) || seesAllServers(context, api);
  if (!isMissed || (seenAt !== null && seenAt > triedAt - margin)) return { kind: 'unknown' };
  // In whole seconds, because each list gives the time with another latency.
  if (seenAt !== null) return { kind: 'silent', since: localMs(Math.floor(seenAt / 1000) * 1000), announced: null };
  return neverSeenPresence(rounds, now);
}

function holdersOf({ streams, account }: ApiFacts, { blocks }: Inventory): ReadonlySet<ServerName> {
  const remembered = blocks.get(blockKey(account.domain, account.id));
  const names = new Set<ServerName>();
  for (const [name, stream] of streams)
    if (!stream.isGone) for (const holder of listedHolders(stream, remembered?.get(name)?.holders)) names.add(holder);
  return names;
}

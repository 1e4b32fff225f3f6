import { keepIdentity, keepMapIdentity } from '#domain/base/equality.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ApiFacts } from '#domain/cluster/facts/api-facts.ts';
import { lastSeenAt, type ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { blockKey, holdersIn, type BlockKey, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import { noAssessment, type Assessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { tallyOf } from '#domain/cluster/model/tally.ts';
import { assembleAccounts } from './accounts.ts';
import { assessStreams } from './assessed-streams.ts';
import { concerningAccount } from './concerning-account.ts';
import { assembleConsumers, withConsumerChanges } from './consumers.ts';
import type { MembershipView } from './forget.ts';
import { peersOfHiddenGroups } from './hidden-peers.ts';
import { listedBlock, listingOf } from './listed/block.ts';
import { withListedServers } from './listed/servers.ts';
import { loadProgressOf } from './load-progress.ts';
import { assembleMeta, hasUnnamedPeer, latestPeerList, metaPeerNames, metaRecords, type MetaRecord } from './meta.ts';
import { seenByMetaLeaders, seenOverRoutes } from './partitioned.ts';
import { peerNamesOf, type PeerNames } from './peer-names.ts';
import { assembleRounds } from './rounds.ts';
import { snapshotServers, withMetaPeers, type AssemblyContext } from './server-snapshots.ts';
import { assembleServers } from './servers.ts';
import { assembleBlocks, streamsOf, type StreamBlock } from './streams.ts';
import { summarise } from './summarise.ts';
import { withUnreadPorts } from './unread-ports.ts';

/** The streams of each assembled model as the servers report them, without the assessment. A plain copy of a model has none. */
const reportedIn = new WeakMap<ClusterModel, Pick<Assembled, 'blocks'> & Pick<ClusterModel, 'streams'>>();

/**
 * Builds the model from the facts at `now`. Pure; `previous` only preserves the identity of unchanged objects and the
 * time when a group lost its leader.
 */
export function assemble(
  facts: ClusterFacts,
  inventory: Inventory,
  previous: ClusterModel | null,
  now: LocalMs,
  assessment: Assessment = noAssessment,
): ClusterModel {
  const seen = snapshotServers(facts, now);
  const earlier = previous ? reportedIn.get(previous) : undefined;
  const before = earlier?.blocks;
  const { api } = facts;
  const { context, metas, blocks } = api
    ? fromApi(seen, api, inventory, previous)
    : fromServers(seen, inventory, previous);
  const reported = streamsOf(blocks, before, earlier?.streams ?? previous?.streams);
  const assessed = assessStreams(reported, assessment);
  const streams = assessed === reported ? reported : keepMapIdentity(previous?.streams, assessed);
  const rows = [...blocks.values()].map((block) => assessStreams(block.rows, assessment));
  const tally = tallyOf(rows);
  const servers = keepMapIdentity(
    previous?.servers,
    assembleServers(context, metas, tally, assessment, previous?.servers),
  );
  const accounts = assembleAccounts(context, blocks.values(), previous?.accounts);
  const parts = { link: facts.link.state, servers, metas, accounts };
  const isRead = [...accounts.values()].every((account) => account.streams !== 'reading');
  const reading = isRead ? null : loadProgressOf(context);
  const listing = api && { listing: listingOf(context, api, streams) };
  const judged = api || facts.isOfOneAccount ? concerningAccount({ ...parts, streams }, listing?.listing) : {};
  const model: ClusterModel = {
    now,
    ...parts,
    streams,
    ...assembleConsumers(context, blocks, before, before && (previous ?? undefined)),
    periods: facts.periods.value,
    rounds: assembleRounds(context, previous?.rounds),
    summary: keepIdentity(previous?.summary, summarise({ ...parts, ...judged, reading, ...listing }, tally, rows)),
  };
  reportedIn.set(model, { blocks, streams: reported });
  return model;
}

interface Assembled {
  readonly context: AssemblyContext;
  readonly metas: ClusterModel['metas'];
  readonly blocks: ReadonlyMap<BlockKey, StreamBlock>;
}

/** From each server's report on its own replicas. */
function fromServers(seen: AssemblyContext, inventory: Inventory, previous: ClusterModel | null): Assembled {
  const records = metaRecords(seen);
  const metaFacts = [...records.values()].flat().map(({ meta }) => meta);
  const peerNames = peerNamesOf(metaFacts, () => [...seen.snapshots.keys(), ...holdersIn(inventory)]);
  const peers = membershipViews(records, peerNames);
  const hidden = [...peersOfHiddenGroups(seen)].filter(([domain]) => !records.has(domain));
  const named = withMetaPeers(seen, {
    named: namedPeers([...hidden, ...[...peers].map(([domain, { names }]) => [domain, names] as const)]),
    removed: removedServers(seen, peers),
    domainsWithUnnamedPeers: new Set([
      ...hidden.map(([domain]) => domain),
      ...[...records].flatMap(([domain, own]) => (hasUnnamedPeer(own, peerNames) ? [domain] : [])),
    ]),
  });

  const partitioned = seenOverRoutes(named);
  const heard = metasOf({ ...named, partitioned }, peerNames, previous);
  const running = { ...named, partitioned: new Map([...partitioned, ...seenByMetaLeaders(heard)]) };
  const context = seen.facts.isOverPorts ? withUnreadPorts(running) : running;
  const metas = keepMapIdentity(previous?.metas, context === running ? heard : metasOf(context, peerNames, previous));
  return {
    context,
    metas,
    blocks: assembleBlocks(context, inventory, peers, previous ? reportedIn.get(previous)?.blocks : undefined),
  };
}

/** From the leaders' reports in one account's API. */
function fromApi(seen: AssemblyContext, api: ApiFacts, inventory: Inventory, previous: ClusterModel | null): Assembled {
  const context = withListedServers(seen, api, inventory);
  const key = blockKey(api.account.domain, api.account.id);
  const block = listedBlock(context, api, inventory, previous ? blocksIn(previous).get(key) : undefined);
  return { context, metas: previous?.metas ?? new Map(), blocks: new Map([[key, block]]) };
}

/** A model's streams, grouped by domain and account. */
export function blocksIn(model: ClusterModel): ReadonlyMap<BlockKey, StreamBlock> {
  return reportedIn.get(model)?.blocks ?? new Map<BlockKey, StreamBlock>();
}

/** A copy of the model with other consumers for some streams, and the same blocks. */
export function withConsumers(model: ClusterModel, changes: ClusterModel['consumersByStream']): ClusterModel {
  const copy = { ...model, ...withConsumerChanges(model, changes) };
  reportedIn.set(copy, reportedIn.get(model) ?? { blocks: new Map(), streams: model.streams });
  return copy;
}

type Views = ReadonlyMap<DomainName, MembershipView>;

function membershipViews(records: ReadonlyMap<DomainName, readonly MetaRecord[]>, peerNames: PeerNames): Views {
  return new Map(
    [...records].map(([domain, own]) => {
      const leader = latestPeerList(own);
      return [domain, { names: metaPeerNames(own, peerNames), at: leader?.at ?? null }];
    }),
  );
}

function namedPeers(
  peers: readonly (readonly [DomainName, ReadonlySet<ServerName> | null])[],
): ReadonlyMap<ServerName, DomainName> {
  return new Map(peers.flatMap(([domain, names]) => [...(names ?? [])].map((name) => [name, domain] as const)));
}

/**
 * JetStream servers that were removed from the cluster: not responding, and absent from a leader's peer list received
 * after they were last seen. A dead server that is still a peer (a ghost peer) is listed, and stays.
 */
function removedServers({ facts, snapshots }: AssemblyContext, peers: Views): ReadonlySet<ServerName> {
  const removed = new Set<ServerName>();
  for (const { name, domain, responding, facts: server } of snapshots.values()) {
    const view = peers.get(domain);
    if (responding || !server?.info?.jetstream || !view?.names || view.at === null) continue;
    const seen = lastSeenAt(server);
    if (!view.names.has(name) && (seen === null || view.at > seen) && facts.servers.has(name)) removed.add(name);
  }
  return removed;
}

function metasOf(
  context: AssemblyContext,
  peerNames: PeerNames,
  previous: ClusterModel | null,
): ReadonlyMap<DomainName, MetaGroup> {
  const metas = new Map<DomainName, MetaGroup>();
  for (const [domain, records] of [...metaRecords(context)].sort(([a], [b]) => (a < b ? -1 : 1)))
    metas.set(domain, assembleMeta(context, domain, records, peerNames, previous?.metas.get(domain)));
  return metas;
}

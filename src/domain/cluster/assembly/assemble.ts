import { keepIdentity, keepMapIdentity } from '../../base/equality';
import type { DomainName, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import { lastHeard, type Facts } from '../facts/facts';
import { holdersIn, type BlockKey, type Inventory } from '../inventory/inventory';
import { isHeardElsewhere } from '../model/heard-elsewhere';
import type { ClusterModel, MetaGroup } from '../model/model';
import { tallyOf } from '../model/tally';
import { assembleAccounts } from './accounts';
import { assembleConsumers } from './consumers';
import { heardStations, withMembers, type Context } from './context';
import type { MembershipView } from './forget';
import { assembleMeta, hasStranger, memberNames, membership, metaRecords, type MetaRecord } from './meta';
import { peerNamesOf, type PeerNames } from './peer-names';
import { readingOf } from './reading';
import { assembleRounds } from './rounds';
import { assembleServers } from './servers';
import { assembleBlocks, streamsOf, type StreamBlock } from './streams';
import { summarise } from './summarise';

/** Blocks of a model already assembled: only to save work, the result is the same without. */
const blocksOf = new WeakMap<ClusterModel, ReadonlyMap<BlockKey, StreamBlock>>();

/**
 * The picture that the facts give at `now`. Pure; `previous` only keeps the identity of what did not change and the
 * moment when a group lost its leader. `findings` are taken over from `previous`: see `advance` in `picture.ts`.
 */
export function assemble(
  facts: Facts,
  inventory: Inventory,
  previous: ClusterModel | null,
  now: LocalMs,
): ClusterModel {
  const heard = heardStations(facts, now);
  const records = metaRecords(heard);
  const metaFacts = [...records.values()].flat().map(({ meta }) => meta);
  const peerNames = peerNamesOf(metaFacts, () => [...heard.stations.keys(), ...holdersIn(inventory)]);
  const members = membershipViews(records, peerNames);
  const named = withMembers(heard, {
    named: namedMembers(members),
    removed: removedServers(heard, members),
    strangers: new Set([...records].flatMap(([domain, own]) => (hasStranger(own, peerNames) ? [domain] : []))),
  });

  const metas = keepMapIdentity(previous?.metas, metasOf(named, peerNames, previous));
  const context = { ...named, unseen: unseenServers(metas) };
  const before = previous ? blocksOf.get(previous) : undefined;
  const blocks = assembleBlocks(context, inventory, members, before);
  const streams = streamsOf(blocks, before, previous?.streams);
  const rows = [...blocks.values()].map((block) => block.rows);
  const tally = tallyOf(rows);
  const servers = keepMapIdentity(previous?.servers, assembleServers(context, metas, tally, previous?.servers));
  const accounts = assembleAccounts(context, blocks.values(), previous?.accounts);
  const parts = { link: facts.link.state, servers, metas, accounts };
  const isRead = [...accounts.values()].every((account) => account.streams !== 'reading');
  const reading = isRead ? null : readingOf(context);
  const model: ClusterModel = {
    now,
    ...parts,
    streams,
    consumers: assembleConsumers(context, blocks, before, previous?.consumers),
    rounds: assembleRounds(context, previous?.rounds),
    findings: previous?.findings ?? [],
    summary: keepIdentity(previous?.summary, summarise({ ...parts, reading }, tally, rows)),
  };
  blocksOf.set(model, blocks);
  return model;
}

/** The streams of a model by domain and account, as they were assembled. */
export function blocksIn(model: ClusterModel): ReadonlyMap<BlockKey, StreamBlock> {
  return blocksOf.get(model) ?? new Map<BlockKey, StreamBlock>();
}

/** The same model with other findings; keeps the saved work. */
export function withFindings(model: ClusterModel, findings: ClusterModel['findings']): ClusterModel {
  if (findings === model.findings) return model;
  const next = { ...model, findings };
  const blocks = blocksOf.get(model);
  if (blocks) blocksOf.set(next, blocks);
  return next;
}

type Views = ReadonlyMap<DomainName, MembershipView>;

function membershipViews(records: ReadonlyMap<DomainName, readonly MetaRecord[]>, peerNames: PeerNames): Views {
  return new Map(
    [...records].map(([domain, own]) => {
      const leader = membership(own);
      return [domain, { names: memberNames(own, peerNames), at: leader?.at ?? null }];
    }),
  );
}

function namedMembers(members: Views): ReadonlyMap<ServerName, DomainName> {
  return new Map(
    [...members].flatMap(([domain, { names }]) => [...(names ?? [])].map((name) => [name, domain] as const)),
  );
}

/**
 * JetStream servers that do not answer and that a leader's list, received after they were last heard, does not name:
 * removed from the cluster. A vote kept for a dead server (a ghost peer) is named, and stays.
 */
function removedServers({ facts, stations }: Context, members: Views): ReadonlySet<ServerName> {
  const removed = new Set<ServerName>();
  for (const { name, domain, answering, facts: server } of stations.values()) {
    const view = members.get(domain);
    if (answering || !server?.info?.jetstream || !view?.names || view.at === null) continue;
    const heard = lastHeard(server);
    if (!view.names.has(name) && (heard === null || view.at > heard) && facts.servers.has(name)) removed.add(name);
  }
  return removed;
}

function unseenServers(metas: ReadonlyMap<DomainName, MetaGroup>): ReadonlySet<ServerName> {
  const heard = [...metas.values()].flatMap(({ leadership, peers, asOf }) =>
    leadership.kind === 'led' ? peers.filter((peer) => isHeardElsewhere(peer, asOf)) : [],
  );
  return new Set(heard.flatMap(({ server }) => server ?? []));
}

function metasOf(
  context: Context,
  peerNames: PeerNames,
  previous: ClusterModel | null,
): ReadonlyMap<DomainName, MetaGroup> {
  const metas = new Map<DomainName, MetaGroup>();
  for (const [domain, records] of [...metaRecords(context)].sort(([a], [b]) => (a < b ? -1 : 1)))
    metas.set(domain, assembleMeta(context, domain, records, peerNames, previous?.metas.get(domain)));
  return metas;
}

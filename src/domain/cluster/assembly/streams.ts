import { sameItems } from '#domain/base/equality.ts';
import {
  domainName,
  streamKey,
  type AccountId,
  type DomainName,
  type StreamKey,
  type StreamName,
} from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { ApiFacts } from '#domain/cluster/facts/api-facts.ts';
import type { AccountFacts } from '#domain/cluster/facts/facts.ts';
import { currentListing, type AccountListing, type StreamListing } from '#domain/cluster/facts/listing.ts';
import { alignedTimes } from '#domain/cluster/facts/stamp.ts';
import { blockKey, type BlockKey, type Inventory, type RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import { isWrittenFrom } from '#domain/cluster/inventory/remember.ts';
import type { ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isAnyLate } from '#domain/cluster/raft/same-poll.ts';
import { allowForComingAndGoing } from './coming-and-going.ts';
import { isDeleted, isForgotten, type MembershipView } from './forget.ts';
import { isNameOnly } from './name-only.ts';
import { nameOnlyRow } from './name-only-row.ts';
import { sameStream, slackFor } from './same-row.ts';
import type { AssemblyContext, ServerSnapshot } from './server-snapshots.ts';
import type { StreamRecord } from './stream-record.ts';
import { configOf, streamRow } from './stream-row.ts';
import { isStreamUnchanged } from './unchanged-stream.ts';

/** The streams of one account in one domain, with the inputs of their rows. */
export interface StreamBlock {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly inputs: readonly unknown[];
  readonly remembered: ReadonlyMap<StreamName, RememberedStream>;
  /** Every stream is reported by a responding server, so the rows depend only on `inputs` and `remembered`. */
  readonly settled: boolean;
  readonly rows: ReadonlyMap<StreamName, StreamModel>;
  readonly records: ReadonlyMap<StreamName, readonly StreamRecord[]>;
  readonly lookups?: AccountFacts['lookups'];
  /** In place of records, if the account is read through its API. */
  readonly listed?: {
    readonly streams: ApiFacts['streams'];
    readonly consumers: ReadonlyMap<StreamName, ConsumerSet>;
  };
}

interface ServerListing {
  readonly snapshot: ServerSnapshot;
  readonly listing: StreamListing;
  readonly own: AccountListing;
}

interface BlockInput {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly sources: ServerListing[];
  remembered: ReadonlyMap<StreamName, RememberedStream>;
  /** The account's `STREAM.NAMES` response covers this domain. */
  namesApply: boolean;
}

const nothing: ReadonlyMap<StreamName, RememberedStream> = new Map();

/** Builds stream rows block by block. A block with identical inputs is reused. */
export function assembleBlocks(
  context: AssemblyContext,
  inventory: Inventory,
  peers: ReadonlyMap<DomainName, MembershipView>,
  previous: ReadonlyMap<BlockKey, StreamBlock> | undefined,
): ReadonlyMap<BlockKey, StreamBlock> {
  const snapshots = [...context.snapshots.values()].map(({ name, signature }) => `${name} ${signature}`);
  const partitioned = [...context.partitioned.keys()].sort();
  const signature = [...snapshots, '', ...context.domainsWithUnnamedPeers, '', ...partitioned].join('\n');
  const blocks = new Map<BlockKey, StreamBlock>();
  for (const [key, input] of blockInputs(context, inventory)) {
    const before = previous?.get(key);
    const membership = peers.get(input.domain) ?? { names: null, at: null };
    const inputs = inputsOf(context, input, signature);
    const same = before?.settled && sameInputs(before, inputs, input.remembered);
    blocks.set(key, same ? before : block(context, input, membership, inputs, before));
  }
  return blocks;
}

/** Whether the connection state and every server's presence are unchanged. These are the first two inputs. */
export function samePresence(a: Pick<StreamBlock, 'inputs'>, b: Pick<StreamBlock, 'inputs'>): boolean {
  return a.inputs[0] === b.inputs[0] && a.inputs[1] === b.inputs[1];
}

/** An inventory update does not count as a change if it was derived from these same rows. */
function sameInputs(before: StreamBlock, inputs: readonly unknown[], remembered: BlockInput['remembered']): boolean {
  if (remembered !== before.remembered && !isWrittenFrom(before.rows, remembered)) return false;
  return sameItems(before.inputs, inputs);
}

/** All streams by key. Returns the previous map if no row changed. */
export function streamsOf(
  blocks: ReadonlyMap<BlockKey, StreamBlock>,
  before: ReadonlyMap<BlockKey, StreamBlock> | undefined,
  previous: ReadonlyMap<StreamKey, StreamModel> | undefined,
): ReadonlyMap<StreamKey, StreamModel> {
  const same = before?.size === blocks.size && [...blocks].every(([key, { rows }]) => rows === before.get(key)?.rows);
  if (previous && same) return previous;
  const streams = new Map<StreamKey, StreamModel>();
  for (const { rows } of blocks.values()) for (const row of rows.values()) streams.set(row.key, row);
  return streams;
}

function blockInputs(context: AssemblyContext, inventory: Inventory): Map<BlockKey, BlockInput> {
  const inputs = new Map<BlockKey, BlockInput>();
  const open = (domain: DomainName, account: AccountId, accountName: string) => {
    const key = blockKey(domain, account);
    const known = inputs.get(key);
    if (known) return known;
    const fresh = { domain, account, accountName, sources: [], remembered: nothing, namesApply: false };
    inputs.set(key, fresh);
    return fresh;
  };
  for (const snapshot of context.snapshots.values())
    for (const own of snapshot.facts?.accounts.values() ?? []) {
      const listing = snapshot.facts && currentListing(snapshot.facts, own.account);
      if (listing) open(snapshot.domain, own.account, own.accountName).sources.push({ snapshot, listing, own });
    }
  for (const block of inventory.blocks.values())
    for (const first of block.values()) {
      open(first.domain, first.account, first.accountName).remembered = block;
      break;
    }
  for (const [account, { names }] of context.facts.accounts) {
    if (!names) continue;
    const domain = names.domain ?? likelyDomain(account, inputs);
    open(domain, account, account).namesApply = true;
  }
  return inputs;
}

/** Guesses the domain of a `STREAM.NAMES` response until it is reported: the unnamed domain, if it has the account. */
function likelyDomain(account: AccountId, inputs: ReadonlyMap<BlockKey, BlockInput>): DomainName {
  const domains = [...inputs.values()].filter((input) => input.account === account).map(({ domain }) => domain);
  return domains.sort()[0] ?? domainName('');
}

function inputsOf(context: AssemblyContext, input: BlockInput, signature: string): readonly unknown[] {
  const account = context.facts.accounts.get(input.account);
  const reported = input.namesApply ? account : null;
  const coverage = account?.oversize?.value ? `${signature} without consumers` : signature;
  const parts: unknown[] = [context.live, coverage, reported?.names, reported?.offline, account?.lookups];
  parts.push(context.facts.deletions, input.sources.length);
  for (const { facts } of context.snapshots.values())
    parts.push((facts && currentListing(facts, input.account)?.stamp) ?? null);
  for (const { own } of input.sources) parts.push(own);
  return parts;
}

function block(
  context: AssemblyContext,
  input: BlockInput,
  membership: MembershipView,
  inputs: readonly unknown[],
  before: StreamBlock | undefined,
): StreamBlock {
  const { domain, account, accountName, namesApply } = input;
  const records = recordsOf(input.sources);
  const rows = new Map<StreamName, StreamModel>();
  const slack = slackFor(gapOf(input.sources));
  let settled = true;
  let unchanged = 0;
  const steady = before !== undefined && samePresence(before, { inputs }) && !isAnyServerLate(input.sources);
  const add = (row: StreamModel) => {
    const known = before?.rows.get(row.name);
    const kept = known && sameStream(known, row, slack) ? known : row;
    if (kept === known) unchanged += 1;
    rows.set(row.name, kept);
  };
  const include = (name: StreamName, own: readonly StreamRecord[]) => {
    const remembered = input.remembered.get(name) ?? null;
    const config = configOf(own);
    const previous = before?.rows.get(name);
    const configured = config?.replicas ?? remembered?.replicas ?? null;
    const isUnchanged =
      steady &&
      previous &&
      previous.flux !== 'going' &&
      isStreamUnchanged(previous, before.records.get(name), own, config, configured, slack);
    const row = isUnchanged
      ? previous
      : streamRow(context, { domain, account, accountName, name, records: own, config, remembered, previous });
    settled &&= row.source === 'reported';
    if (!canBeDropped(row, own, remembered, membership, namesApply, context))
      add(allowForComingAndGoing(context, row, own, previous));
  };
  const offline = offlineIn(context, input, records);
  for (const [name, own] of records) if (!offline.has(name)) include(name, own);
  for (const name of input.remembered.keys()) if (!records.has(name) && !offline.has(name)) include(name, []);
  for (const row of namesApply ? nameOnlyRows(context, input, records, offline, before) : []) {
    settled = false;
    add(row);
  }
  const same = before?.rows.size === rows.size && unchanged === rows.size;
  const { remembered } = input;
  const lookups = context.facts.accounts.get(account)?.lookups;
  return {
    domain,
    account,
    accountName,
    inputs,
    remembered,
    settled,
    rows: same ? before.rows : rows,
    records,
    lookups,
  };
}

/** Whether a responding server missed a whole poll of the account. The missing reply can change a row. */
function isAnyServerLate(sources: readonly ServerListing[]): boolean {
  const responding = sources.filter(({ snapshot }) => snapshot.responding);
  return isAnyLate(
    responding.map(({ listing, own }) => {
      const { time, before } = alignedTimes(listing.stamp, own.previous?.stamp ?? null);
      return { time, before: before === null ? null : { time: before } };
    }),
  );
}

/** The time between the account's two latest replies (ms). */
function gapOf(sources: readonly ServerListing[]): DurationMs {
  const gaps = sources.map(({ listing, own }) => (own.previous ? listing.stamp.at - own.previous.stamp.at : 0));
  return Math.max(0, ...gaps);
}

/** Each stream's records, in server name order (the snapshots are sorted). */
function recordsOf(sources: readonly ServerListing[]): Map<StreamName, StreamRecord[]> {
  const records = new Map<StreamName, StreamRecord[]>();
  for (const source of sources) {
    const { listing, own } = source;
    const snapshot = withoutOtherAccounts(source);
    for (const detail of listing.streams.values()) {
      const record: StreamRecord = { snapshot, stamp: listing.stamp, detail, source: own };
      const known = records.get(detail.name);
      // Not `push`, which would reserve 17 slots.
      records.set(detail.name, known ? known.concat([record]) : [record]);
    }
  }
  return records;
}

/** A block outlives the polls of other accounts, and would keep their outdated replies in memory. */
function withoutOtherAccounts({ snapshot, own }: ServerListing): ServerSnapshot {
  return { ...snapshot, facts: snapshot.facts && { ...snapshot.facts, accounts: new Map([[own.account, own]]) } };
}

function canBeDropped(
  row: StreamModel,
  records: readonly StreamRecord[],
  remembered: RememberedStream | null,
  membership: MembershipView,
  namesApply: boolean,
  context: AssemblyContext,
): boolean {
  if (row.source === 'reported' && context.facts.deletions.size === 0) return false;
  const seen = Math.max(remembered?.lastSeen ?? Number.NEGATIVE_INFINITY, ...records.map(({ stamp }) => stamp.at));
  const candidate = {
    domain: row.domain,
    account: row.account,
    name: row.name,
    holders: row.replicas.flatMap(({ server }) => (server === null ? [] : [server])),
    created: row.created,
    lastSeen: localMs(seen),
    namesApply,
  };
  return row.source === 'reported' ? isDeleted(candidate, context) : isForgotten(candidate, membership, context);
}

/** Streams that their servers do not run, with the reason, unless a server has reported their contents since. */
function offlineIn(
  { facts }: AssemblyContext,
  { account, namesApply }: BlockInput,
  records: ReadonlyMap<StreamName, readonly StreamRecord[]>,
): ReadonlyMap<StreamName, string> {
  const reported = facts.accounts.get(account)?.offline;
  if (!namesApply || !reported || reported.value.size === 0) return new Map();
  const runs = (name: StreamName) =>
    records.get(name)?.some(({ detail, stamp }) => !isNameOnly(detail) && stamp.at > reported.at) === true;
  return new Map([...reported.value].filter(([name]) => !runs(name)));
}

function nameOnlyRows(
  context: AssemblyContext,
  input: BlockInput,
  known: ReadonlyMap<StreamName, unknown>,
  offline: ReadonlyMap<StreamName, string>,
  before: StreamBlock | undefined,
): readonly StreamModel[] {
  const names = context.facts.accounts.get(input.account)?.names;
  if (!names) return [];
  return [...names.value]
    .filter((name) => offline.has(name) || (!known.has(name) && !input.remembered.has(name)))
    .flatMap((name) => {
      const key = streamKey(input.domain, input.account, name);
      const reported = { key, name, namedAt: names.at, offline: offline.get(name) ?? null };
      const row = nameOnlyRow(context, { ...input, ...reported, previous: before?.rows.get(name) });
      return row ? [row] : [];
    });
}

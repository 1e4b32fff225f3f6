import * as v from 'valibot';
import { count, type Count } from '#domain/base/count.ts';
import { accountId, domainName, serverName, streamName, type StreamName } from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import {
  blockKey,
  emptyInventory,
  streamsIn,
  type BlockKey,
  type Inventory,
  type RememberedStream,
} from './inventory.ts';

/** Incremented on every incompatible change; other versions are not read. */
export const storedVersion = 1;

/** The most recently seen streams are kept. */
export const maxStoredStreams = 100_000;

const streamsPerPiece = 200;

/** Checks all but the rows. */
export const storedInventory = v.object({ version: v.literal(storedVersion), streams: v.array(v.unknown()) });

/** As JSON in pieces, so that a large one is not in memory several times. Counters beyond 2^53 are decimal strings. */
export function storeInventory(inventory: Inventory): readonly string[] {
  const all = streamsIn(inventory);
  const newest =
    all.length <= maxStoredStreams ? all : all.sort((a, b) => b.lastSeen - a.lastSeen).slice(0, maxStoredStreams);
  const pieces = [`{"version":${storedVersion},"streams":[`];
  for (let start = 0; start < newest.length; start += streamsPerPiece) {
    const rows = newest.slice(start, start + streamsPerPiece).map((stream) => JSON.stringify(storeStream(stream)));
    pieces.push((start === 0 ? '' : ',') + rows.join());
  }
  return [...pieces, ']}'];
}

/** Restores stored data, which may be from another build or corrupt. Invalid rows are skipped. */
export function restoreInventory(stored: unknown): Inventory {
  const outer = v.safeParse(storedInventory, stored);
  if (!outer.success) return emptyInventory();
  const blocks = new Map<BlockKey, Map<StreamName, RememberedStream>>();
  for (const row of outer.output.streams.slice(0, maxStoredStreams)) {
    const parsed = v.safeParse(rememberedStream, row);
    if (!parsed.success) continue;
    const stream = parsed.output;
    const key = blockKey(stream.domain, stream.account);
    const block = blocks.get(key);
    if (block) block.set(stream.name, stream);
    else blocks.set(key, new Map([[stream.name, stream]]));
  }
  return { blocks };
}

const storedCount = v.union([v.pipe(v.number(), v.safeInteger()), v.pipe(v.string(), v.regex(/^-?\d{1,20}$/))]);
const time = v.nullable(v.pipe(v.number(), v.finite()));

const storedStream = v.object({
  domain: v.string(),
  account: v.string(),
  accountName: v.string(),
  name: v.string(),
  replicas: v.nullable(v.pipe(v.number(), v.safeInteger())),
  created: time,
  holders: v.array(v.string()),
  lastSeen: v.pipe(v.number(), v.finite()),
  state: v.nullable(
    v.object({
      messages: storedCount,
      bytes: storedCount,
      firstSeq: storedCount,
      firstTime: time,
      lastSeq: storedCount,
      lastTime: time,
      subjects: v.number(),
      deleted: v.number(),
      // Missing in data from earlier builds.
      lost: v.optional(v.number(), 0),
      consumers: v.number(),
    }),
  ),
  isVolatile: v.optional(v.literal(true)),
  maxAge: v.optional(v.number()),
});
type StoredStream = v.InferOutput<typeof storedStream>;

/** Reads what {@link storeStream} returns. */
export const rememberedStream = v.pipe(storedStream, v.transform(fromStored));

export function storeStream({ state, ...stream }: RememberedStream): StoredStream {
  return {
    ...stream,
    holders: [...stream.holders],
    state: state && {
      ...state,
      messages: toStoredCount(state.messages),
      bytes: toStoredCount(state.bytes),
      firstSeq: toStoredCount(state.firstSeq),
      lastSeq: toStoredCount(state.lastSeq),
    },
  };
}

function fromStored({ state, ...stream }: StoredStream): RememberedStream {
  return {
    domain: domainName(stream.domain),
    account: accountId(stream.account),
    accountName: stream.accountName,
    name: streamName(stream.name),
    replicas: stream.replicas,
    created: stream.created === null ? null : serverMs(stream.created),
    holders: stream.holders.map(serverName),
    lastSeen: localMs(stream.lastSeen),
    isVolatile: stream.isVolatile,
    maxAge: stream.maxAge,
    state: state && {
      ...state,
      messages: fromStoredCount(state.messages),
      bytes: fromStoredCount(state.bytes),
      firstSeq: fromStoredCount(state.firstSeq),
      firstTime: state.firstTime === null ? null : serverMs(state.firstTime),
      lastSeq: fromStoredCount(state.lastSeq),
      lastTime: state.lastTime === null ? null : serverMs(state.lastTime),
    },
  };
}

function toStoredCount(value: Count): number | string {
  return typeof value === 'bigint' ? value.toString() : value;
}

function fromStoredCount(value: number | string): Count {
  return typeof value === 'string' ? count(BigInt(value)) : value;
}

import type { StreamKey } from '#domain/base/ids.ts';
import type { BlockKey } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { ConsumerIndex } from '#domain/cluster/model/consumer-index.ts';
import { noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import { withLookups } from './consumer-lookups.ts';
import { consumerRows, consumerRowsAfterPresence } from './consumer-rows.ts';
import type { AssemblyContext } from './server-snapshots.ts';
import { consumersIn, type StreamRecord } from './stream-record.ts';
import { samePresence, type StreamBlock } from './streams.ts';

type ModelConsumers = Pick<ClusterModel, 'consumers' | 'consumersByStream'>;
type Blocks = ReadonlyMap<BlockKey, StreamBlock>;

/** The consumers of all streams. Only those of a stream with a new reply are built again. */
export function assembleConsumers(
  context: AssemblyContext,
  blocks: Blocks,
  before: Blocks | undefined,
  previous: ModelConsumers = { consumers: new Map(), consumersByStream: new Map() },
): ModelConsumers {
  const changes = new Map<StreamKey, ConsumerSet>();
  const change = (key: StreamKey, now: ConsumerSet) => {
    if (now !== (previous.consumersByStream.get(key) ?? noConsumers)) changes.set(key, now);
  };
  for (const [key, { rows }] of before ?? []) {
    const current = blocks.get(key)?.rows;
    if (rows !== current) for (const [name, stream] of rows) if (!current?.has(name)) change(stream.key, noConsumers);
  }
  for (const [key, block] of blocks) {
    const earlier = before?.get(key);
    if (block === earlier) continue;
    for (const stream of block.rows.values())
      change(stream.key, ofStream(context, stream, block, earlier, previous.consumersByStream.get(stream.key)));
  }
  return withConsumerChanges(previous, changes);
}

/** Replaces the consumers of some streams. A map in which nothing changes keeps its identity. */
export function withConsumerChanges(
  { consumers, consumersByStream }: ModelConsumers,
  changes: ReadonlyMap<StreamKey, ConsumerSet>,
): ModelConsumers {
  if (changes.size === 0) return { consumers, consumersByStream };
  const byStream = new Map(consumersByStream);
  for (const [key, own] of changes) {
    if (own === noConsumers) byStream.delete(key);
    else byStream.set(key, own);
  }
  const hasSameRows = [...changes].every(([key, { rows }]) => rows === consumersByStream.get(key)?.rows);
  return { consumers: hasSameRows ? consumers : new ConsumerIndex(byStream), consumersByStream: byStream };
}

function ofStream(
  context: AssemblyContext,
  stream: StreamModel,
  block: StreamBlock,
  before: StreamBlock | undefined,
  known: ConsumerSet = noConsumers,
): ConsumerSet {
  const knownPolled = known.polled ?? known;
  const polled = block.listed?.consumers.get(stream.name) ?? fromRecords(context, stream, block, before, knownPolled);
  const lookups = block.lookups?.get(stream.key);
  if (lookups === undefined) return polled;
  if (polled === knownPolled && lookups === before?.lookups?.get(stream.key) && samePresence(before, block))
    return known;
  return withLookups(context, stream, block, { polled, lookups, known });
}

function fromRecords(
  context: AssemblyContext,
  stream: StreamModel,
  block: StreamBlock,
  before: StreamBlock | undefined,
  known: ConsumerSet,
): ConsumerSet {
  const records = block.records.get(stream.name) ?? [];
  if (stream.consumers?.isOmitted || !records.some((record) => consumersIn(record)?.value.length)) return noConsumers;
  const earlier = before?.records.get(stream.name);
  const isSame =
    known !== noConsumers &&
    isSameToConsumers(before?.rows.get(stream.name), stream) &&
    earlier?.length === records.length &&
    records.every((record, index) => sameReply(earlier[index], record));
  if (!isSame) return consumerRows(context, stream, records, known);
  return before && samePresence(before, block) ? known : consumerRowsAfterPresence(context, stream, records, known);
}

/** New messages do not change the rows of a stream's consumers. */
function isSameToConsumers(before: StreamModel | undefined, stream: StreamModel): boolean {
  return (
    before?.configuredReplicas === stream.configuredReplicas &&
    before.config?.retention === stream.config?.retention &&
    (before.group.quorum.have === null) === (stream.group.quorum.have === null)
  );
}

function sameReply(before: StreamRecord | undefined, record: StreamRecord): boolean {
  const configured = ({ source, detail }: StreamRecord) => source.kept.get(detail.name)?.configured;
  return (
    before?.snapshot.name === record.snapshot.name &&
    consumersIn(before) === consumersIn(record) &&
    configured(before) === configured(record)
  );
}

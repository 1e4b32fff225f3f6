import { sameItems } from '#domain/base/equality.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { ListedAsset } from '#domain/cluster/facts/api-facts.ts';
import type { StreamLookups } from '#domain/cluster/facts/lookups.ts';
import { clearlyLater } from '#domain/cluster/facts/stamp.ts';
import type { ConsumerModel, ConsumerSource, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { listedConsumerRow, listedSource } from './listed/consumers.ts';
import type { AssemblyContext } from './server-snapshots.ts';
import { consumersIn } from './stream-record.ts';
import type { StreamBlock } from './streams.ts';

interface LookupInput {
  readonly polled: ConsumerSet;
  readonly lookups: StreamLookups;
  /** The previous result. */
  readonly known: ConsumerSet;
}

/** Adds, replaces and removes the consumers that were looked up after the last poll of their account. */
export function withLookups(
  context: AssemblyContext,
  stream: StreamModel,
  block: StreamBlock,
  { polled, lookups: { items, listedAt }, known }: LookupInput,
): ConsumerSet {
  const rows: ConsumerModel[] = [];
  const sources: (ConsumerSource | null)[] = [];
  const add = (row: ConsumerModel, source: ConsumerSource | null) => {
    rows.push(row);
    sources.push(source);
  };
  const addLookedUp = (asset: ListedAsset<ReportedConsumer>) => {
    const row = listedConsumerRow(context, stream, asset, false, known);
    if (row !== null) add(row, listedSource(row, asset));
  };
  const unpolled = new Map(items);
  polled.rows.forEach((row, index) => {
    const [asset, source = null] = [items.get(row.name), polled.sources[index]];
    unpolled.delete(row.name);
    const isLater = (asset?.askedAt ?? listedAt ?? 0) > (source?.stamp.at ?? row.asOf);
    // Of one that no server has answered for, the API knows no more than the name.
    if (!isLater || (asset?.missing && asset.report === null)) add(row, source);
    else if (asset) addLookedUp(asset);
  });
  for (const asset of unpolled.values()) if (!isGoneSince(asset, stream, block)) addLookedUp(asset);
  if (sameItems(polled.rows, rows) && sameItems(polled.sources, sources)) return polled;
  return { rows: sameItems(known.rows, rows) ? known.rows : rows, sources, polled };
}

/** For one that the polls lack: whether its server has reported all its consumers since, or the stream is a later one. */
function isGoneSince(
  { report }: ListedAsset<ReportedConsumer>,
  { name, created }: StreamModel,
  block: StreamBlock,
): boolean {
  if (report === null || (created ?? 0) > report.stamp.time + clearlyLater) return true;
  const listed = block.listed?.streams.get(name);
  if (listed) return (listed.consumers ?? listed).askedAt > report.stamp.at;
  const records = block.records.get(name) ?? [];
  const own = records.find(({ snapshot }) => snapshot.name === report.detail.group?.leader) ?? records[0];
  const polled = own && (own.detail.state.consumers === 0 ? own : consumersIn(own));
  return (polled?.stamp.at ?? 0) > report.stamp.at;
}

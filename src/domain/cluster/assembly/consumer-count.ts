import { sameItems } from '#domain/base/equality.ts';
import type { ConsumerName } from '#domain/base/ids.ts';
import type { ConsumerCount, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { fewConsumers } from '#domain/cluster/model/stream-consumers.ts';
import { consumersIn, type StreamRecord } from './stream-record.ts';

/**
 * Counts a stream's consumers. Placement replies give a count per replica but no names: a fully replicated consumer is
 * counted by every replica, an R1 consumer by one. The names, which arrive with the configuration, resolve this. An
 * unresponsive replica keeps its last count.
 */
export function consumerCount(
  records: readonly StreamRecord[],
  replicas: readonly ReplicaModel[],
  areOmitted: boolean,
): ConsumerCount | null {
  if (records.length === 0) return null;
  const highest = Math.max(...records.map(({ detail }) => detail.state.consumers));
  const isSingle = records.length === 1 && replicas.length === 1;
  if (areOmitted && highest > 0) return { count: highest, complete: isSingle, isOmitted: true };
  if (isSingle) return { count: highest, complete: true };
  let [settled, deleted] = [0, 0];
  const lists = records.map((record) => {
    const { consumers } = record.detail.state;
    const known = (consumers > 0 ? consumersIn(record)?.value : undefined) ?? noNames;
    if (known.length === consumers) settled += 1;
    deleted += Math.max(0, known.length - consumers);
    return known;
  });
  return { count: Math.max(highest, countNames(lists) - deleted), complete: settled === replicas.length };
}

type Named = readonly { readonly name: ConsumerName }[];
const noNames: Named = [];

/** A busy stream's row is built again with every poll, long before its consumers are read again. */
const counted = new WeakMap<Named, { readonly lists: readonly Named[]; readonly count: number }>();

function countNames(lists: readonly Named[]): number {
  const long = lists.find(({ length }) => length > fewConsumers);
  const known = long && counted.get(long);
  if (known && sameItems(known.lists, lists)) return known.count;
  const names = new Set<ConsumerName>();
  for (const list of lists) for (const { name } of list) names.add(name);
  if (long) counted.set(long, { lists, count: names.size });
  return names.size;
}

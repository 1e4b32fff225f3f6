import { oncePer } from '#lib/once-per.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel, ConsumerModel, ConsumerSet } from './cluster-model.ts';

export const noConsumers: ConsumerSet = { rows: [], sources: [] };

/** What was worked out for a stream with more consumers is kept until they change. For fewer, that costs more than it saves. */
export const fewConsumers = 16;

export function consumersOf({ consumersByStream }: ClusterModel, stream: StreamKey): readonly ConsumerModel[] {
  return (consumersByStream.get(stream) ?? noConsumers).rows;
}

/** Makes a search for the consumers that pass a test, which does not look at unchanged streams again. */
export function consumersWhere(
  passes: (consumer: ConsumerModel) => boolean,
): (model: ClusterModel) => readonly ConsumerModel[] {
  const among = oncePer((rows: ConsumerSet['rows']) => rows.filter(passes));
  const search = oncePer((all: ClusterModel['consumersByStream']) => {
    const found: ConsumerModel[] = [];
    for (const { rows } of all.values())
      for (const row of rows.length > fewConsumers ? among(rows) : rows) if (passes(row)) found.push(row);
    return found;
  });
  return (model) => search(model.consumersByStream);
}

/** The keys of the earlier rows that are not among the later. */
export function consumersGone(before: ConsumerSet['rows'], now: ConsumerSet['rows']): readonly ConsumerKey[] {
  if (before === now || before.every(({ key }, index) => key === now[index]?.key)) return [];
  const gone = new Set(before.map(({ key }) => key));
  for (const { key } of now) gone.delete(key);
  return [...gone];
}

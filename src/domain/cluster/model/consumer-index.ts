import { oncePer } from '#lib/once-per.ts';
import { consumerPlace, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel, ConsumerModel, ConsumerSet } from './cluster-model.ts';
import { fewConsumers } from './stream-consumers.ts';

/** A stream's consumers by key. The same map for the same rows. */
export const consumersByKey = oncePer((rows: ConsumerSet['rows']): ReadonlyMap<ConsumerKey, ConsumerModel> => {
  const byKey = new Map<ConsumerKey, ConsumerModel>();
  for (const row of rows) byKey.set(row.key, row);
  return byKey;
});

/** The consumers of all streams as one map. A real one would have to be copied whenever one of them changes. */
export class ConsumerIndex implements ReadonlyMap<ConsumerKey, ConsumerModel> {
  readonly size: number = 0;
  readonly #byStream = new Map<StreamKey, ConsumerSet['rows']>();

  constructor(byStream: ClusterModel['consumersByStream']) {
    for (const [stream, { rows }] of byStream) {
      this.#byStream.set(stream, rows);
      this.size += rows.length;
    }
  }

  get(key: ConsumerKey): ConsumerModel | undefined {
    const rows = this.#byStream.get(consumerPlace(key).stream) ?? [];
    return rows.length > fewConsumers ? consumersByKey(rows).get(key) : rows.find((row) => row.key === key);
  }

  has(key: ConsumerKey): boolean {
    return this.get(key) !== undefined;
  }

  forEach(visit: (row: ConsumerModel, key: ConsumerKey, all: this) => void): void {
    for (const row of this.values()) visit(row, row.key, this);
  }

  *values(): MapIterator<ConsumerModel> {
    for (const rows of this.#byStream.values()) yield* rows;
  }

  *keys(): MapIterator<ConsumerKey> {
    for (const { key } of this.values()) yield key;
  }

  *entries(): MapIterator<[ConsumerKey, ConsumerModel]> {
    for (const row of this.values()) yield [row.key, row];
  }

  [Symbol.iterator](): MapIterator<[ConsumerKey, ConsumerModel]> {
    return this.entries();
  }
}

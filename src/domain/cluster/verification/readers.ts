import { oncePer } from '#lib/once-per.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { withConsumers } from '#domain/cluster/assembly/assemble.ts';
import type { ClusterModel, ConsumerSet } from '#domain/cluster/model/cluster-model.ts';
import { consumersWhere, noConsumers } from '#domain/cluster/model/stream-consumers.ts';

/** Begins the names of the temporary consumers that read a replica. */
export const readerPrefix = '_verify_';

/** Begins the names of those that deliver one failed message to a worker. */
export const deliveryPrefix = '_again_';

/** Whether it is one of Conclave's own temporary consumers. */
export function isReader(consumer: string | null): boolean {
  return consumer !== null && (consumer.startsWith(readerPrefix) || consumer.startsWith(deliveryPrefix));
}

const readersIn = consumersWhere(({ name }) => isReader(name));

const othersAmong = oncePer(({ rows, sources }: ConsumerSet) => ({
  rows: rows.filter(({ name }) => !isReader(name)),
  sources: sources.filter((_, index) => !isReader(rows[index]?.name ?? null)),
}));

/** They do none of an application's work, so no rule judges them. */
export function withoutReaders(model: ClusterModel): ClusterModel {
  const changes = new Map<StreamKey, ConsumerSet>();
  for (const { stream } of readersIn(model))
    changes.set(stream, othersAmong(model.consumersByStream.get(stream) ?? noConsumers));
  return changes.size === 0 ? model : withConsumers(model, changes);
}

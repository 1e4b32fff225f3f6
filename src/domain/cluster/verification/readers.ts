import { withConsumers } from '../assembly/assemble';
import type { ClusterModel } from '../model/cluster-model';

/** Begins the names of the temporary consumers that read a replica. */
export const readerPrefix = '_verify_';

export function isReader(consumer: string | null): boolean {
  return consumer?.startsWith(readerPrefix) === true;
}

/** They do none of an application's work, so no rule judges them. */
export function withoutReaders(model: ClusterModel): ClusterModel {
  const readers = [...model.consumers.values()].filter(({ name }) => isReader(name));
  if (readers.length === 0) return model;
  const consumers = new Map(model.consumers);
  for (const { key } of readers) consumers.delete(key);
  return withConsumers(model, consumers);
}

import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { digest } from '#service/access/secrets.ts';
import type { Announcement } from './announcement.ts';

/**
 * Names an incident by what every instance sees of it, and so by no time. Clusters often have the same name and the same
 * names of servers, so the ID of a server process tells them apart: if possible, of the server that it is about.
 */
export function sharedKey(
  { cause, servers, told, isAddition }: Pick<Announcement, 'cause' | 'servers' | 'told' | 'isAddition'>,
  model: ClusterModel,
): string | undefined {
  const all = [...model.servers.values()];
  const process = firstId(all.filter(({ name }) => servers.includes(name))) ?? firstId(all);
  const added = isAddition ? told.flatMap(({ subjects }) => subjects ?? []).toSorted() : null;
  return process && digest(JSON.stringify([process, cause, added])).slice(0, 16);
}

function firstId(servers: readonly ServerModel[]): string | undefined {
  return servers.flatMap(({ id }) => id ?? []).toSorted()[0];
}

import { hasFeature } from '#domain/base/version.ts';
import type { DoubtfulServer } from './trace.ts';

/** A server's list of its routes, of its gateways or of its leaf nodes. */
export interface LinkList {
  readonly server: Readonly<Record<'id' | 'name' | 'version', string>>;
  /** The other ends: by id if the list has one, and by a name for people. */
  readonly ends: readonly { readonly id?: string | null; readonly name: string | null }[];
}

/**
 * The servers that a message could reach and that are too old for a trace, or of which that is unknown. An import can
 * lead into any account, so every link counts. A server is known if it has sent each of the lists.
 */
export function doubtfulServers(entry: LinkList['server'], lists: readonly (readonly LinkList[])[]): DoubtfulServer[] {
  const all = lists.flat();
  const idsInLists = lists.map((list) => new Set(list.map(({ server }) => server.id)));
  const servers = [entry, ...all.map(({ server }) => server)];
  const [ids, names] = [new Set(servers.map(({ id }) => id)), new Set(servers.map(({ name }) => name))];
  const doubtful = new Map<string, string | null>();
  for (const { id, name } of all.flatMap(({ ends }) => ends)) {
    const isHeard = id === undefined ? name !== null && names.has(name) : id !== null && ids.has(id);
    if (!isHeard) doubtful.set(name ?? '', null);
  }
  for (const { id, name, version } of servers) {
    if (!hasFeature(version, 'traces')) doubtful.set(name, version);
    else if (!idsInLists.every((inList) => inList.has(id))) doubtful.set(name, null);
  }
  return [...doubtful].map(([name, version]) => ({ name, version }));
}

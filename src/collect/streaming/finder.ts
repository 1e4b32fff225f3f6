import { allOpenConnections, type ClientList, type ClientQuery } from '#domain/cluster/model/client-list.ts';
import type { PollFailure } from '#domain/cluster/model/server-poll.ts';
import { clusterIdIn } from '#domain/streaming/system/connection-name.ts';
import type { FoundSystem } from '#domain/streaming/system/system.ts';
import type { Result } from '#lib/result.ts';

type ListClients = (query: ClientQuery) => Promise<Result<ClientList, PollFailure>>;

/** Finds NATS Streaming servers in the lists of clients that pages ask for. It asks for one itself only once. */
export class StreamingFinder {
  #found: readonly FoundSystem[] | null = null;
  #asking: Promise<unknown> | null = null;

  constructor(private readonly list: ListClients) {}

  /** Lists the clients, and takes note of them. */
  readonly clients: ListClients = async (query) => {
    const listed = await this.list(query);
    if (query.state !== 'open' || (query.server ?? query.account ?? query.subject) !== null) return listed;
    if (listed.ok) this.#found = systemsAmong(listed.value);
    else if (listed.error === 'notPermitted') this.#found = [];
    return listed;
  };

  async find(): Promise<readonly FoundSystem[]> {
    if (this.#found === null)
      await (this.#asking ??= this.clients(allOpenConnections).finally(() => (this.#asking = null)));
    return this.#found ?? [];
  }
}

function systemsAmong({ clients }: ClientList): readonly FoundSystem[] {
  const systems = new Map<string, FoundSystem>();
  for (const { name, account } of clients) {
    const clusterId = clusterIdIn(name, 'general');
    if (clusterId !== null) systems.set(`${account ?? ''}\n${clusterId}`, { clusterId, account });
  }
  return [...systems.values()];
}

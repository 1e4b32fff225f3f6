import type { MessageRate, ServerModel } from '../domain/cluster/model/cluster-model';

/** What servers are compared by: messages of clients, if each of them counts these apart. */
export function comparableRateKind(servers: readonly Pick<ServerModel, 'messageRate'>[]): keyof MessageRate {
  return servers.some(({ messageRate }) => messageRate?.clients === null) ? 'all' : 'clients';
}

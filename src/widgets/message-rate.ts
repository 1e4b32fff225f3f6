import type { MessageRate, ServerModel } from '#domain/cluster/model/cluster-model.ts';

/**
 * Picks the rate that servers are compared by: client messages if every server counts them separately, otherwise all
 * messages.
 */
export function comparableRateKind(servers: readonly Pick<ServerModel, 'messageRate'>[]): keyof MessageRate {
  return servers.some(({ messageRate }) => messageRate?.clients === null) ? 'all' : 'clients';
}

import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { cutsAmong, type Cut } from '#domain/cluster/model/usable-votes.ts';
import type { Blocker } from './checklist.ts';

/**
 * The broken routes between the servers that keep running. Clients of one end could not reach a leader on the other, even
 * where a quorum remains.
 */
export function routeBlockers(
  servers: readonly ServerModel[],
  stalledRoutes: readonly Cut[],
  { name, domain }: ServerModel,
): readonly Blocker[] {
  const others = new Map(
    servers.filter((one) => one.name !== name && one.domain === domain).map((one) => [one.name, one]),
  );
  const cuts = cutsAmong([...others.keys()], (other) => others.get(other)?.cutOffFrom);
  if (cuts.length > 0) return [{ kind: 'routes', cuts }];
  const stalled = stalledRoutes.filter((ends) => ends.every((end) => others.has(end)));
  return stalled.length > 0 ? [{ kind: 'stalledRoutes', cuts: stalled }] : [];
}

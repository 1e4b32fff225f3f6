import type { StreamContext } from './context.ts';
import { streamConfig } from './fields.ts';
import { StreamProblemCollector } from './problem-collector.ts';
import { checkCapacity } from './rules-capacity.ts';

/**
 * The replicas that a new stream starts with: three if the servers and the account have room for them, else the first
 * number that fits. `knownServers` counts only where the servers' room is unknown, as it is to a tenant.
 */
export function suggestedReplicas(context: StreamContext, knownServers: number): number {
  const { room, limits, streams } = context;
  const tiers = limits?.kind === 'tiered' ? [...limits.tiers.keys()].sort((a, b) => a - b) : [];
  const mayReplicate =
    room !== null || knownServers >= 3 || tiers.includes(3) || streams.some(({ config }) => config.replicas >= 3);
  const candidates = [...(mayReplicate ? [3] : []), 1, ...tiers];
  return candidates.find((replicas) => fits(replicas, context)) ?? 1;
}

function fits(replicas: number, context: StreamContext): boolean {
  const problems = new StreamProblemCollector();
  checkCapacity(streamConfig({ replicas }), context, problems);
  // Flat limits refuse every number of replicas alike, so they are no reason to suggest fewer.
  const isTiered = context.limits?.kind === 'tiered';
  return !problems.found.some(
    ({ rule }) =>
      rule === 'placementImpossible' ||
      rule === 'accountHasNoTier' ||
      (isTiered && (rule === 'accountStreams' || rule === 'accountStorage')),
  );
}

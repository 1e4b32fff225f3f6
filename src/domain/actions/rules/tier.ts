import { lowestVersion } from '#domain/base/version.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { readRequestedConfig } from '#domain/config/schema/compare-config.ts';
import { limitsFor, type Limits } from '#domain/config/stream/context.ts';
import { existingStreams } from '#domain/config/stream/existing.ts';
import { StreamProblemCollector } from '#domain/config/stream/problem-collector.ts';
import { checkAccount } from '#domain/config/stream/rules-capacity.ts';
import { isRefused } from '#domain/config/stream/validate.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';

/**
 * An account with tiers has limits of its own for each replica count, so scaling moves a stream to another tier.
 * `request` is the stream's configuration as it would be sent.
 */
export function tierRefusal(
  model: ClusterModel,
  stream: StreamModel,
  request: string,
  limits: Limits | undefined,
): RefusalReason | null {
  if (limits?.kind !== 'tiered') return null;
  const config = readRequestedConfig(request, readStreamConfig).reading?.config;
  if (config === undefined) return null;
  if (limitsFor(limits, Number(config.replicas)) === null) return 'noTier';
  const context = {
    version: lowestVersion(model.servers.values()),
    streams: existingStreams(model, stream),
    limits,
    room: null,
    edited: { config, members: [], consumers: [] },
  };
  const problems = new StreamProblemCollector();
  checkAccount(config, limits, context, problems);
  return isRefused(problems.found) ? 'tierTooSmall' : null;
}

import { lowestVersion } from '../../base/version';
import type { ClusterModel, StreamModel } from '../../cluster/model/cluster-model';
import { readRequestedConfig } from '../../config/schema/compare-config';
import { limitsFor, type Limits } from '../../config/stream/context';
import { existingStreams } from '../../config/stream/existing';
import { StreamProblemCollector } from '../../config/stream/problem-collector';
import { checkAccount } from '../../config/stream/rules-capacity';
import { isRefused } from '../../config/stream/validate';
import { readStreamConfig } from '../../config/stream/wire';
import type { RefusalReason } from '../commands/refusal';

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

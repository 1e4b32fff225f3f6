import type { StreamContext } from './context';
import { effectiveIn } from './effective';
import type { StreamConfig } from './fields';
import { StreamProblemCollector } from './problem-collector';
import type { StreamProblem } from './rules';
import { checkFeatures, checkIdentity, checkLimits } from './rules-basic';
import { checkCapacity } from './rules-capacity';
import { checkEdit } from './rules-edit';
import { checkSources } from './rules-sources';
import { checkSubjects } from './rules-subjects';

/**
 * All that a server would refuse in a configuration, and what is worth a thought, before it is sent: by the rules of
 * nats-server 2.15.1 (`checkStreamCfg`, `configUpdateCheck`, `selectPeerGroup`), of which a server reports the first it
 * meets. What the context does not tell is not judged, so that the server still has the last word.
 */
export function validateStream(config: StreamConfig, context: StreamContext): readonly StreamProblem[] {
  const collector = new StreamProblemCollector();
  const effective = effectiveIn(context, config);
  checkIdentity(config, context, collector);
  checkLimits(config, context, collector);
  checkFeatures(config, context, collector);
  checkSources(config, context, collector);
  checkSubjects(effective, context, collector);
  checkEdit(effective, context, collector);
  checkCapacity(effective, context, collector);
  return collector.found;
}

/** Would the server take it, as far as we know? */
export function isRefused(problems: readonly { readonly severity: 'error' | 'warning' }[]): boolean {
  return problems.some(({ severity }) => severity === 'error');
}

import type { StreamContext } from './context.ts';
import { effectiveIn } from './effective.ts';
import type { StreamConfig } from './fields.ts';
import { StreamProblemCollector } from './problem-collector.ts';
import type { StreamProblem } from './rules.ts';
import { checkFeatures, checkIdentity, checkLimits } from './rules-basic.ts';
import { checkCapacity } from './rules-capacity.ts';
import { checkEdit } from './rules-edit.ts';
import { checkSources } from './rules-sources.ts';
import { checkSubjects } from './rules-subjects.ts';

/**
 * Finds what a server would reject, plus warnings, before a configuration is sent. Follows nats-server 2.15.1
 * (`checkStreamCfg`, `configUpdateCheck`, `selectPeerGroup`), which reports only the first error. Rules without the
 * necessary context are skipped, so the server still decides.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1642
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

/** Whether the server is expected to reject the configuration. */
export function isRefused(problems: readonly { readonly severity: 'error' | 'warning' }[]): boolean {
  return problems.some(({ severity }) => severity === 'error');
}

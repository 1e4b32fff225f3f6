import { deepEqual } from '#domain/base/equality.ts';
import { anyHas } from '#domain/base/version.ts';
import { canonicalTime } from '#domain/config/schema/canonical-time.ts';
import type { ConsumerContext } from './context.ts';
import { effectiveConsumer } from './effective.ts';
import { filtersOf, isPush, type ConsumerConfig } from './fields.ts';
import type { ConsumerProblemCollector } from './rules.ts';

/**
 * Fields that an update cannot change (`checkNewConsumerConfig`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L2466
 */
const fixed = [
  'deliverPolicy',
  'optStartSeq',
  'ackPolicy',
  'replayPolicy',
  'heartbeat',
  'flowControl',
  'maxWaiting',
  'memoryStorage',
  'direct',
  'sourcing',
] as const;

/** Checks for changes that an update may not make. `config` is the effective configuration. */
export function checkEdit(config: ConsumerConfig, context: ConsumerContext, problems: ConsumerProblemCollector): void {
  if (context.edited === null) return;
  const before = effectiveConsumer(context.edited, context);
  for (const field of fixed) {
    // Switching between push and pull also changes this field; one error is enough.
    if (field === 'maxWaiting' && isPush(config) !== isPush(before)) continue;
    problems.when(config[field] !== before[field], 'fieldChanged', field, { before: String(before[field]) });
  }
  const moved = canonicalTime(config.optStartTime ?? '') !== canonicalTime(before.optStartTime ?? '');
  problems.when(moved, 'fieldChanged', 'optStartTime', { before: before.optStartTime ?? '' });
  if (config.deliverSubject !== before.deliverSubject) {
    const exchanged = isPush(config) !== isPush(before);
    problems.add(exchanged ? 'pushAndPullExchanged' : 'deliverSubjectMoves', 'deliverSubject');
  }
  problems.when(config.pauseUntil !== before.pauseUntil, 'pauseNotByEdit', 'pauseUntil');
  const isRefiltered = !deepEqual(filtersOf(config).toSorted(), filtersOf(before).toSorted());
  const filterField = config.filterSubjects.length > 0 ? 'filterSubjects' : 'filterSubject';
  problems.when(isRefiltered && followersForgetFilters(context), 'filterChangeLosesMessages', filterField);
}

/** Their replicas of an interest stream then discard the consumer's new messages, although the publisher gets an ack. */
function followersForgetFilters({ stream, versions }: ConsumerContext): boolean {
  return anyHas(versions, 'filtersForgotten') && stream.retention === 'interest' && stream.replicas > 1;
}

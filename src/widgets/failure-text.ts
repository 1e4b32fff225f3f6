import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type { FailureState } from '#domain/cluster/model/failure-state.ts';
import { isSent, type TrackedMessage, type ResendAttempt } from '#domain/failures/tracked-message.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';

export const failureMarks: Readonly<Record<FailureState, HealthMark>> = {
  waiting: 'warn',
  failedAgain: 'crit',
  sentAgain: 'busy',
  processed: 'ok',
  unknown: 'unknown',
  dismissed: 'unknown',
  gone: 'crit',
};

/** A message of a replay has reached its goal once it is stored, because no consumer is waiting for it. */
export function failureStatus(t: Translate, { state, consumer, attempt }: TrackedMessage) {
  const isReplayed = consumer === null && attempt?.outcome === 'stored';
  return { mark: isReplayed ? 'ok' : failureMarks[state], word: t(`failures:state.${state}`) } as const;
}

export function describeReason(t: Translate, { event, why }: Pick<TrackedMessage, 'event' | 'why'>): string {
  return event === null ? '' : joinFacts([t(`activity:kind.${event}`), literal(why ?? '')]);
}

/** What the latest run has done with a message, and whether it is kept. */
export function describeHandling(t: Translate, { attempt, kept, isMissed }: TrackedMessage): string {
  const keeping = kept === null ? (isMissed ? t('failures:note.missed') : '') : t('failures:note.kept');
  return joinFacts([attempt === null ? '' : describeAttempt(t, attempt), keeping]);
}

function describeAttempt(t: Translate, attempt: ResendAttempt): string {
  if (!isSent(attempt))
    return attempt.outcome === 'queued'
      ? t('failures:note.queued')
      : withLabel(t('failures:note.skipped'), t(`failures:skipped.${attempt.outcome}`));
  const { outcome, copy, way } = attempt;
  if (outcome === 'sending' || outcome === 'inDoubt' || outcome === 'unknown') return t(`failures:note.${outcome}`);
  const sent =
    way === 'direct' ? t('failures:note.direct') : t('failures:note.published', { sequence: formatCount(copy) });
  return joinFacts([sent, outcome === 'unconfirmed' ? t('failures:note.unconfirmed') : '']);
}

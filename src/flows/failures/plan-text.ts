import { type StreamKey, streamPlace, type ConsumerKey, consumerPlace } from '#domain/base/ids.ts';
import { isOffered } from '#domain/failures/agreement.ts';
import type { ResendPlan, ResendChoices, PlannedPublishing, PlannedDirect } from '#domain/failures/resend.ts';
import { skipReasons } from '#domain/failures/tracked-message.ts';
import { formatList, withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { named } from '#flows/guard/questions.ts';
export interface PlanSentence {
  readonly text: string;
  /** It tells of a duplicate, a removal, or messages that are left out. */
  readonly isWarning: boolean;
}

/** The others are counted. */
const maxNamedReceivers = 8;

const streamText = (stream: StreamKey) => named(streamPlace(stream).name);
const consumerText = (consumer: ConsumerKey) => named(consumerPlace(consumer).name);
const plain = (text: string): PlanSentence => ({ text, isWarning: false });
const warning = (text: string): PlanSentence => ({ text, isWarning: true });

/** Says who gets the messages, by which way, and what else changes. */
export function describeResendPlan(t: Translate, plan: ResendPlan, choices: ResendChoices): readonly PlanSentence[] {
  const { publishing, direct, skipped, removable, inDoubt, mayRepeat, dueRemovals } = plan;
  const removals = removable + dueRemovals;
  const ifAny = (count: number, sentence: PlanSentence) => (count > 0 ? [sentence] : []);
  return [
    ...publishing.flatMap((one) => describePublishing(t, one)),
    ...direct
      .filter((one) => choices.isDirect && isOffered(one))
      .map(({ consumer, messages }) =>
        plain(t('failures:plan.direct', { count: messages, consumer: consumerText(consumer) })),
      ),
    ...ifAny(
      removals,
      plain(t(choices.removesOriginals ? 'failures:plan.removes' : 'failures:plan.leaves', { count: removals })),
    ),
    ...ifAny(inDoubt, plain(t('failures:plan.inDoubt', { count: inDoubt }))),
    ...ifAny(mayRepeat, warning(t('failures:plan.mayRepeat', { count: mayRepeat }))),
    ...skipReasons.flatMap((reason) => {
      const count = skipped[reason] ?? 0;
      return ifAny(count, warning(withLabel(t('failures:plan.skipped', { count }), t(`failures:skipped.${reason}`))));
    }),
  ];
}

function describePublishing(t: Translate, planned: PlannedPublishing): readonly PlanSentence[] {
  const { messages, copiedTo, isRepublished } = planned;
  const stream = streamText(planned.stream);
  const receivers = planned.receivers.toSorted((a, b) => Number(a.duplicates > 0) - Number(b.duplicates > 0));
  const others = receivers.slice(maxNamedReceivers).map(({ consumer }) => consumerText(consumer));
  return [
    plain(t('failures:plan.published', { count: messages, stream })),
    ...receivers.slice(0, maxNamedReceivers).map(({ consumer: key, messages: count, duplicates }) => {
      const consumer = consumerText(key);
      if (duplicates === 0) return plain(t('failures:plan.receives', { count, consumer }));
      if (duplicates === count) return warning(t('failures:plan.duplicates', { count, consumer }));
      return warning(t('failures:plan.someDuplicates', { messages: count, duplicates, consumer }));
    }),
    ...(others.length === 0 ? [] : [warning(t('failures:plan.others', { consumers: formatList(others) }))]),
    ...(receivers.length === 0 ? [warning(t('failures:plan.noReceiver', { stream }))] : []),
    ...(copiedTo.length === 0
      ? []
      : [warning(t('failures:plan.copiedTo', { streams: formatList(copiedTo.map(streamText)) }))]),
    ...(isRepublished ? [warning(t('failures:plan.republished', { stream }))] : []),
  ];
}

/** Why direct delivery is not offered for a consumer. Empty if it is. */
export function describeDirectObstacle(t: Translate, { consumer, offer }: PlannedDirect): string {
  if (offer.kind === 'offered') return '';
  const name = consumerText(consumer);
  if (offer.kind !== 'library') return t(`failures:direct.${offer.kind}`, { consumer: name });
  if (offer.names.length === 0) return t('failures:direct.unknownLibrary', { consumer: name });
  return t('failures:direct.library', { consumer: name, names: formatList(offer.names.map(named)) });
}

import { type StreamKey, streamPlace, type ConsumerKey, consumerPlace } from '#domain/base/ids.ts';
import { isOffered } from '#domain/failures/agreement.ts';
import type { ResendPlan, ResendChoices, PlannedPublishing, PlannedDirect } from '#domain/failures/resend.ts';
import { skipReasons } from '#domain/failures/tracked-message.ts';
import { formatList, withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { named } from '#flows/guard/questions.ts';
import type { PlanText } from '#flows/plan/plan-text.ts';

/** A plan has at most three notes: who gets a message twice, who else gets it, and what reaches nobody. */
const topics = ['twice', 'elsewhere', 'nowhere'] as const;

interface Sentence {
  readonly text: string;
  readonly topic: (typeof topics)[number] | 'changes' | 'removed' | 'clients';
}

/** The others are counted. */
const maxNamedReceivers = 8;
/** Further consumers that get the messages for the first time are folded. */
const maxUnfolded = 3;

const streamText = (stream: StreamKey) => named(streamPlace(stream).name);
const consumerText = (consumer: ConsumerKey) => named(consumerPlace(consumer).name);
const on = (topic: Sentence['topic'], text: string): Sentence => ({ text, topic });

/** Says who gets the messages, by which way, and what else changes. */
export function describeResendPlan(
  t: Translate,
  plan: ResendPlan,
  choices: ResendChoices,
): Required<Pick<PlanText, 'changes' | 'removed' | 'clients' | 'risks' | 'details'>> {
  const { publishing, direct, skipped, removable, inDoubt, mayRepeat, dueRemovals } = plan;
  const removals = removable + dueRemovals;
  const ifAny = (count: number, sentence: Sentence) => (count > 0 ? [sentence] : []);
  const sentences = [
    ...publishing.flatMap((one) => describePublishing(t, one)),
    ...direct
      .filter((one) => choices.isDirect && isOffered(one))
      .map(({ consumer, messages }) =>
        on('changes', t('failures:plan.direct', { count: messages, consumer: consumerText(consumer) })),
      ),
    ...ifAny(
      removals,
      on(
        'removed',
        t(choices.removesOriginals ? 'failures:plan.removes' : 'failures:plan.leaves', { count: removals }),
      ),
    ),
    ...ifAny(inDoubt, on('changes', t('failures:plan.inDoubt', { count: inDoubt }))),
    ...ifAny(mayRepeat, on('twice', t('failures:plan.mayRepeat', { count: mayRepeat }))),
    ...skipReasons.flatMap((reason) => {
      const count = skipped[reason] ?? 0;
      return ifAny(
        count,
        on('nowhere', withLabel(t('failures:plan.skipped', { count }), t(`failures:skipped.${reason}`))),
      );
    }),
  ];
  const textsOn = (topic: Sentence['topic']) => sentences.filter((one) => one.topic === topic).map(({ text }) => text);
  const notes = topics.map(textsOn).filter((texts) => texts.length > 0);
  return {
    changes: textsOn('changes'),
    removed: textsOn('removed'),
    clients: [
      ...textsOn('clients').slice(0, maxUnfolded),
      ...(publishing.length > 0 ? [t('failures:plan.subscribers')] : []),
    ],
    details: textsOn('clients').slice(maxUnfolded),
    risks: notes.map((texts) => texts.join('\n')),
  };
}

function describePublishing(t: Translate, planned: PlannedPublishing): readonly Sentence[] {
  const { messages, copiedTo, isRepublished } = planned;
  const stream = streamText(planned.stream);
  const receivers = planned.receivers.toSorted((a, b) => Number(a.duplicates > 0) - Number(b.duplicates > 0));
  const others = receivers.slice(maxNamedReceivers).map(({ consumer }) => consumerText(consumer));
  return [
    on('changes', t('failures:plan.published', { count: messages, stream })),
    ...receivers.slice(0, maxNamedReceivers).map(({ consumer: key, messages: count, duplicates }) => {
      const consumer = consumerText(key);
      if (duplicates === 0) return on('clients', t('failures:plan.receives', { count, consumer }));
      if (duplicates === count) return on('twice', t('failures:plan.duplicates', { count, consumer }));
      return on('twice', t('failures:plan.someDuplicates', { messages: count, duplicates, consumer }));
    }),
    ...(others.length === 0 ? [] : [on('twice', t('failures:plan.others', { consumers: formatList(others) }))]),
    ...(receivers.length === 0 ? [on('nowhere', t('failures:plan.noReceiver', { stream }))] : []),
    ...(copiedTo.length === 0
      ? []
      : [on('elsewhere', t('failures:plan.copiedTo', { streams: formatList(copiedTo.map(streamText)) }))]),
    ...(isRepublished ? [on('elsewhere', t('failures:plan.republished', { stream }))] : []),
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

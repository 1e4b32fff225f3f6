import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';

/** What a person must know before anything else: what is lost, or that nothing is. */
export interface Answer {
  readonly tone: Tone;
  readonly title: string;
  readonly more?: readonly string[];
}

/** The questions that every plan answers, in at most 60 words together. */
export const planQuestions = ['changes', 'removed', 'clients'] as const;

/** The sentences of a plan. A question without any is left out. */
export interface PlanText extends Partial<Readonly<Record<(typeof planQuestions)[number], readonly string[]>>> {
  /** The answer, unless it is that no message is removed. */
  readonly loss?: Answer | undefined;
  /** It discards a replica, and only the counts say that the others have its messages. */
  readonly isByCounts?: boolean;
  /** What can go wrong. Never folded. */
  readonly risks?: readonly string[];
  /** What nobody needs in order to decide. Folded. */
  readonly details?: readonly string[];
}

export interface PlanCheck {
  readonly mark: HealthMark;
  readonly text: string;
}

/** The answer of a plan that can be carried out. */
export function answerOf(t: Translate, { loss, isByCounts, risks = [] }: PlanText): Answer {
  if (loss !== undefined) return loss;
  if (isByCounts)
    return { tone: risks.length === 0 ? 'ok' : 'warn', title: t('effects:byCounts'), more: [t('effects:countsOnly')] };
  return risks.length === 0
    ? { tone: 'ok', title: t('effects:noLoss') }
    : { tone: 'warn', title: t('effects:noLossButRisk') };
}

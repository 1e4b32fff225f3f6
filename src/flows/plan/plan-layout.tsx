import { Check } from 'lucide-react';
import { use, type ReactNode } from 'react';
import { joinSentences } from '#text/locale.ts';
import { FooterSlot, InFooter } from '#ui/footer-slot.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Fold } from './fold.tsx';
import { PlanAnswer } from './plan-answer.tsx';
import { answerOf, planQuestions, type PlanCheck, type PlanText } from './plan-text.ts';

export interface PlanLayoutProps {
  /** `null` while there is no plan, or if it must promise nothing. */
  readonly text: PlanText | null;
  /** Takes the place of the text's answer: a refusal, or a placeholder. The text's loss stays in view. */
  readonly answer?: ReactNode;
  /** The fields that shape the plan. They keep their state while it changes. */
  readonly choices?: ReactNode;
  /** What the plan acts on, and notices about that. */
  readonly subject?: ReactNode;
  readonly checks?: readonly PlanCheck[];
  readonly confirmation?: ReactNode;
  readonly folds?: ReactNode;
  /** The button that starts the plan or, if it is refused, the way on. */
  readonly main?: ReactNode;
  /** The steps of a run, of which there can be hundreds. */
  readonly children?: ReactNode;
}

/** The layout of every plan, in the order in which a person needs its parts. */
export function PlanLayout(props: PlanLayoutProps) {
  const { text, answer, choices, subject, checks = [], confirmation, folds, main, children } = props;
  const { t } = useTranslation();
  const { risks = [], details = [] } = text ?? {};
  return (
    <div className="@container flex flex-col gap-4 wrap-anywhere **:scroll-mb-16">
      {answer || (text && <PlanAnswer {...answerOf(t, text)} />)}
      {choices}
      {subject}
      {text && <Questions text={text} isAnswered={!answer} />}
      {risks.length > 0 && (
        <div data-testid="plan-risks" className="flex flex-col gap-1.5 whitespace-pre-line text-warn-ink">
          {risks.map((risk) => (
            <p key={risk} className="flex gap-2.5">
              <Mark tone="warn" className="mt-1" />
              {risk}
            </p>
          ))}
        </div>
      )}
      {checks.length > 0 && <Checks checks={checks} />}
      {confirmation}
      <div className="empty:hidden">
        {details.length > 0 && (
          <Fold title={t('effects:details')}>
            {details.map((sentence) => (
              <p key={sentence} className="text-text-2">
                {sentence}
              </p>
            ))}
          </Fold>
        )}
        {folds}
      </div>
      {children}
      <PlanButtons>{main}</PlanButtons>
    </div>
  );
}

/** They never scroll away, in a dialog or on a page. */
export function PlanButtons({ children }: { readonly children: ReactNode }) {
  if (use(FooterSlot) !== undefined) return <InFooter>{children}</InFooter>;
  return (
    <div className="bleed sticky bottom-0 z-10 flex flex-wrap items-center gap-2 border-t border-line bg-canvas px-3 py-2 wrap-break-word empty:hidden">
      {children}
    </div>
  );
}

/** A refused plan may not know what it removes, so only one that is answered says "Nothing". */
function Questions({ text, isAnswered }: { readonly text: PlanText; readonly isAnswered: boolean }) {
  const { t } = useTranslation();
  const { loss, removed = [] } = text;
  const sentences = {
    ...text,
    removed: [...(loss && !isAnswered ? [loss.title, ...(loss.more ?? [])] : []), ...removed],
  };
  if (isAnswered && !loss && removed.length === 0) sentences.removed = [t('effects:nothing')];
  return (
    <dl data-testid="plan-questions" className="grid gap-x-4 empty:hidden @sm:grid-cols-[7.5rem_1fr] @sm:gap-y-2">
      {planQuestions
        .filter((question) => sentences[question]?.length)
        .map((question) => (
          <div key={question} className="contents">
            <dt className="text-text-3">{t(`effects:question.${question}`)}</dt>
            <dd className="min-w-0 @max-sm:mb-2">{joinSentences(sentences[question] ?? [])}</dd>
          </div>
        ))}
    </dl>
  );
}

function Checks({ checks }: { readonly checks: readonly PlanCheck[] }) {
  const { t } = useTranslation();
  return (
    <div className="flex flex-col gap-1">
      <div className="flex flex-wrap items-baseline justify-between gap-x-3">
        <h3 className="type-strong">
          {t('actions:preflight.title', { count: checks.filter(({ mark }) => mark === 'ok').length })}
        </h3>
        <span className="type-small text-text-3">{t('actions:preflight.repeated')}</span>
      </div>
      {checks.map(({ mark, text }) => (
        <p key={text} className="flex gap-2 text-text-2">
          {mark === 'ok' ? (
            <Check size={14} aria-hidden className="mt-0.75 shrink-0 text-ok-ink" />
          ) : (
            <Mark tone={mark} size={14} className="mt-0.75" />
          )}
          {text}
        </p>
      ))}
    </div>
  );
}

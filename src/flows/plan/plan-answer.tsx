import { clsx } from 'clsx';
import { Ban, CircleDashed, OctagonAlert, ShieldCheck, TriangleAlert, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { toneText, toneTint, type Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import type { Answer } from './plan-text.ts';

const icons: Readonly<Record<Tone, LucideIcon>> = {
  ok: ShieldCheck,
  busy: CircleDashed,
  warn: TriangleAlert,
  crit: OctagonAlert,
  unknown: CircleDashed,
};

interface PlanAnswerProps extends Answer {
  readonly isRefusal?: boolean;
  /** It heads a page, and changes as the work goes on. */
  readonly isVerdict?: boolean;
  /** Announces it to screen readers when it appears. */
  readonly announce?: boolean;
  readonly children?: ReactNode;
}

/** The first thing in every plan. */
export function PlanAnswer(props: PlanAnswerProps) {
  const { tone, title, more = [], isRefusal = false, isVerdict = false, announce = false, children } = props;
  const Icon = isRefusal ? Ban : icons[tone];
  return (
    <div
      role={announce ? 'alert' : undefined}
      data-testid="plan-answer"
      data-state={isRefusal ? 'refused' : tone}
      className={clsx('flex gap-2.5 rounded-panel px-4 py-3', toneTint[tone])}
    >
      <Icon
        size={isVerdict ? 24 : 18}
        aria-hidden
        className={clsx('shrink-0', isVerdict ? 'mt-1' : 'mt-px', toneText[tone])}
      />
      <div className="flex min-w-0 flex-1 flex-col gap-1 text-text-2">
        {isVerdict ? (
          <h2 aria-live="polite" className={clsx('type-verdict', toneText[tone])}>
            {title}
          </h2>
        ) : (
          <p className={clsx('text-[15px]/5 font-medium', toneText[tone])}>{title}</p>
        )}
        {more.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {children}
      </div>
    </div>
  );
}

interface PlanRefusalProps extends Pick<PlanAnswerProps, 'announce' | 'children'> {
  readonly reason: string;
  /** By default the reason's first sentence, if that is short. */
  readonly title?: string;
}

const shortSentence = /^(?:[^。]{1,90}?\.(?=\s|$)|[^。]{1,40}。)/;

/** The answer of a plan that cannot be carried out. */
export function PlanRefusal({ reason, title, ...rest }: PlanRefusalProps) {
  const { t } = useTranslation();
  const first = title === undefined ? shortSentence.exec(reason)?.[0] : undefined;
  const more = reason.slice(first?.length ?? 0);
  return (
    <PlanAnswer
      {...rest}
      isRefusal
      tone="warn"
      title={title ?? first ?? t('effects:refused')}
      more={more === '' ? [] : [more]}
    />
  );
}

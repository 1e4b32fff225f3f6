import { clsx } from 'clsx';
import { useTranslation } from '#ui/translate.ts';

/** Everyone takes the first two. The others are detours. */
export const createSteps = ['essentials', 'review', 'more', 'start'] as const;
/** For wizards that have no templates. */
export const plainSteps = ['essentials', 'review', 'more'] as const;
export type WizardStep = (typeof createSteps)[number];

interface StepsProps {
  readonly steps: readonly WizardStep[];
  readonly current: WizardStep;
  readonly hrefOf: (step: WizardStep) => string;
}

const bar = 'wizard-steps';

/** Shows the two steps, and apart from them the detours. Each has its own URL. */
export function StepBar({ steps, current, hrefOf }: StepsProps) {
  const { t } = useTranslation();
  const link = (step: WizardStep, number: number | null) => (
    <li key={step}>
      <a
        href={hrefOf(step)}
        {...(step === current ? { 'aria-current': 'step' as const } : {})}
        className={clsx(
          'inline-flex h-7 items-center gap-1.5 rounded-control border px-2.5 pointer-coarse:h-9',
          step === current ? 'border-accent text-text forced-colors:underline' : 'text-text-2 hover:bg-raised',
          step !== current && (number === null ? 'border-transparent' : 'border-line'),
        )}
      >
        {number !== null && <span className="type-mono text-text-3">{number}</span>}
        {t(`wizard:step.${step}`)}
      </a>
    </li>
  );
  return (
    <nav id={bar} aria-label={t('wizard:steps')} className="flex flex-wrap gap-x-4 gap-y-1">
      <ol className="flex gap-1">{steps.slice(0, 2).map((step, index) => link(step, index + 1))}</ol>
      <ul className="flex flex-wrap gap-1">{steps.slice(2).map((step) => link(step, null))}</ul>
    </nav>
  );
}

/** Scrolls to the top of a step and moves the focus there for keyboard and screen reader users. */
export function focusStep(): void {
  document.querySelector<HTMLElement>(`#${bar} [aria-current="step"]`)?.focus({ preventScroll: true });
  document.getElementById('content')?.scrollTo({ top: 0 });
}

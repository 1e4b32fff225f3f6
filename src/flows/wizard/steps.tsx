import { clsx } from 'clsx';
import { ButtonLink } from '../../ui/button';
import { withLabel } from '../../ui/locale';
import { useTranslation } from '../../ui/translate';

export const createSteps = ['start', 'essentials', 'more', 'review'] as const;
export const editSteps = ['essentials', 'more', 'review'] as const;
export const bucketSteps = ['essentials', 'review'] as const;
export type WizardStep = (typeof createSteps)[number];

interface StepsProps {
  readonly steps: readonly WizardStep[];
  readonly current: WizardStep;
  readonly hrefOf: (step: WizardStep) => string;
}

const bar = 'wizard-steps';

/** Shows the current step. Each step has its own URL. */
export function StepBar({ steps, current, hrefOf }: StepsProps) {
  const { t } = useTranslation();
  return (
    <nav id={bar} aria-label={t('wizard:steps')}>
      <ol className="flex flex-wrap gap-1">
        {steps.map((step, index) => (
          <li key={step}>
            <a
              href={hrefOf(step)}
              {...(step === current ? { 'aria-current': 'step' as const } : {})}
              className={clsx(
                'inline-flex h-7 items-center gap-1.5 rounded-control border px-2.5 pointer-coarse:h-9',
                step === current ? 'border-accent text-text' : 'border-line text-text-2 hover:bg-raised',
              )}
            >
              <span className="type-mono text-text-3">{index + 1}</span>
              {t(`wizard:step.${step}`)}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}

/** Scrolls to the top of a step and moves the focus there for keyboard and screen reader users. */
export function focusStep(): void {
  document.querySelector<HTMLElement>(`#${bar} [aria-current="step"]`)?.focus({ preventScroll: true });
  document.getElementById('content')?.scrollTo({ top: 0 });
}

/** Links to the previous and next step. */
export function StepLinks({ steps, current, hrefOf }: StepsProps) {
  const { t } = useTranslation();
  const at = steps.indexOf(current);
  const before = steps[at - 1];
  const after = steps[at + 1];
  return (
    <div className="flex flex-wrap justify-between gap-2">
      {before === undefined ? (
        <span />
      ) : (
        <ButtonLink href={hrefOf(before)}>{withLabel(t('wizard:back'), t(`wizard:step.${before}`))}</ButtonLink>
      )}
      {after !== undefined && (
        <ButtonLink href={hrefOf(after)} look="primary">
          {withLabel(t('wizard:next'), t(`wizard:step.${after}`))}
        </ButtonLink>
      )}
    </div>
  );
}

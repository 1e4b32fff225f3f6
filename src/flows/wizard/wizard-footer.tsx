import { withLabel } from '#text/locale.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { WizardStep } from './steps.tsx';

interface WizardFooterProps {
  readonly step: WizardStep;
  readonly hrefOf: (step: WizardStep) => string;
  readonly errors: number;
  readonly onFirstError: () => void;
  readonly slotRef: (slot: HTMLElement | null) => void;
}

/** The way forward, which stays in view however long the form is and however small the window. */
export function WizardFooter({ step, hrefOf, errors, onFirstError, slotRef }: WizardFooterProps) {
  const { t } = useTranslation();
  return (
    <footer className="sticky bottom-0 z-10 flex flex-wrap items-center gap-2 border-t border-line bg-canvas px-3 py-2 sm:px-5">
      {step !== 'review' && (
        <ButtonLink href={hrefOf('review')} look="primary">
          {withLabel(t('wizard:next'), t('wizard:step.review'))}
        </ButtonLink>
      )}
      <div ref={slotRef} className="contents" />
      {step !== 'essentials' && <ButtonLink href={hrefOf('essentials')}>{t('wizard:back')}</ButtonLink>}
      {errors > 0 && (
        <Button look="quiet" onClick={onFirstError}>
          <Mark tone="crit" />
          {t('wizard:problems.errors', { count: errors })}
        </Button>
      )}
    </footer>
  );
}

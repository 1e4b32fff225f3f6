import { clsx } from 'clsx';
import { Check } from 'lucide-react';
import { useTranslation } from '#ui/translate.ts';

const steps = ['plan', 'copy', 'switch', 'report'] as const;
export type MoveStep = (typeof steps)[number];

/** Where the move stands. The steps follow from its state, so they are no links. */
export function MoveSteps({ current }: { readonly current: MoveStep }) {
  const { t } = useTranslation();
  return (
    <ol aria-label={t('streaming-move:steps')} className="flex flex-wrap gap-x-5 gap-y-2">
      {steps.map((step, index) => {
        const isDone = index < steps.indexOf(current);
        return (
          <li key={step} aria-current={step === current ? 'step' : undefined} className="flex items-center gap-2">
            <span
              aria-hidden
              className={clsx(
                'type-mono flex size-6 items-center justify-center rounded-full border',
                isDone && 'border-ok bg-ok-tint text-ok-ink',
                step === current && 'border-accent bg-accent text-on-accent forced-colors:border-4',
                !isDone && step !== current && 'border-line-strong text-text-2',
              )}
            >
              {isDone ? <Check size={14} /> : index + 1}
            </span>
            <span className={step === current ? 'type-strong' : 'text-text-2'}>{t(`streaming-move:step.${step}`)}</span>
          </li>
        );
      })}
    </ol>
  );
}

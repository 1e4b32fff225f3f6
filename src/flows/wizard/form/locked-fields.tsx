import { useTranslation } from '#ui/translate.ts';
import { Fold } from '#flows/plan/fold.tsx';
import { describeConfigValue } from '#flows/wizard/config-value-text.ts';
import { useFormFrame } from './frame.tsx';

/** The fields that an edit cannot change, each with its value and the reason. */
export function LockedFields({
  fields: shown,
  isOpen,
}: {
  readonly fields: readonly string[];
  readonly isOpen: boolean;
}) {
  const { t } = useTranslation();
  const { fields, texts, locks, values, conversion } = useFormFrame();
  return (
    <Fold data-testid="wizard-locked" open={isOpen} title={t('wizard:lockedFields', { count: shown.length })}>
      <dl className="grid gap-x-6 gap-y-3 @xl:grid-cols-2">
        {shown.map((field) => {
          const [shape, lock] = [fields[field], locks.get(field)];
          if (shape === undefined || lock === undefined) return null;
          const href = conversion?.fields.includes(field) ? conversion.href : null;
          return (
            <div key={field} className="min-w-0 wrap-anywhere">
              <dt className="type-label text-text-3">{texts.label(field)}</dt>
              <dd>{describeConfigValue(t, texts, field, shape, values?.[field])}</dd>
              <dd className="type-small text-text-3">
                {t(href === null ? `wizard:locked.${lock}` : 'handovers:locked')}
              </dd>
              {href !== null && (
                <dd>
                  <a href={href} className="type-small inline-block py-1 text-accent underline">
                    {t('handovers:open.convert')}
                  </a>
                </dd>
              )}
            </div>
          );
        })}
      </dl>
    </Fold>
  );
}

import { useMemo, useState } from 'react';
import { legacyDraftFields } from '#domain/config/form/saved-edit.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { forgetDraft, loadSavedDraft, type DraftKeys } from '#state/stored/saved-drafts.ts';
import { literal } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeConfigValue } from '#flows/wizard/config-value-text.ts';
import { FieldTable } from '#flows/wizard/field-table.tsx';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import type { EditForm } from './use-edit-form.ts';

interface OldDraftProps<F extends ConfigFields> {
  readonly fields: F;
  readonly texts: FormTexts;
  readonly keys: DraftKeys;
  readonly wizard: Pick<EditForm<F>, 'present' | 'take'>;
}

/**
 * Offers a draft from the first release, which stored all fields under the cluster's name. It is never applied
 * automatically.
 */
export function OldDraft<F extends ConfigFields>({ fields, texts, keys, wizard }: OldDraftProps<F>) {
  const { t } = useTranslation();
  const [old, setOld] = useState(() => loadSavedDraft(keys.released));
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const { present, take } = wizard;
  const differing = useMemo(
    () => (old === null ? [] : legacyDraftFields(fields, old.drafts, present.config)),
    [fields, old, present],
  );
  if (old === null || differing.length === 0) return null;
  const forget = () => {
    forgetDraft(keys.released);
    setOld(null);
  };
  return (
    <Panel title={t('wizard:old.title', { time: formatMoment(old.at) })}>
      <p className="py-2 text-text-2">{t('wizard:old.body')}</p>
      <FieldTable
        id="wizard-old-draft"
        heads={[t('wizard:review.field'), t('wizard:review.before'), t('wizard:old.draft')]}
        rows={differing.flatMap(({ field, present: now, typed, draft, isUnread }) => {
          const shape = fields[field];
          if (shape === undefined) return [];
          const formatValue = (value: unknown) => describeConfigValue(t, texts, field, shape, value);
          const label = (
            <label className="flex items-start gap-2">
              <input
                type="checkbox"
                className="mt-0.5"
                checked={chosen.includes(field)}
                onChange={({ target }) =>
                  setChosen(target.checked ? [...chosen, field] : chosen.filter((one) => one !== field))
                }
              />
              {texts.label(field)}
            </label>
          );
          return [
            {
              field,
              label,
              cells: [formatValue(now), isUnread && typeof draft === 'string' ? literal(draft) : formatValue(typed)],
            },
          ];
        })}
      />
      <div className="flex flex-wrap gap-2 border-t border-line p-3">
        <Button
          look="primary"
          {...(chosen.length === 0 ? { refused: t('wizard:old.chooseFirst') } : {})}
          onClick={() => {
            take(
              Object.fromEntries(
                differing.filter(({ field }) => chosen.includes(field)).map(({ field, draft }) => [field, draft]),
              ),
            );
            forget();
          }}
        >
          {t('wizard:old.take')}
        </Button>
        <Button onClick={forget}>{t('wizard:old.discard')}</Button>
      </div>
    </Panel>
  );
}

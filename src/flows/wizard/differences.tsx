import type { ChangeMark } from '#domain/config/schema/diff.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { describeConfigValue } from './config-value-text.ts';
import { FieldTable } from './field-table.tsx';
import type { FormTexts } from './form/form-texts.ts';

/** A field that differs from its previous value or its default. */
interface Difference {
  readonly field: string;
  readonly before: unknown;
  readonly after: unknown;
  readonly mark: ChangeMark;
}

interface DifferencesProps {
  readonly fields: ConfigFields;
  readonly texts: FormTexts;
  /** Whether to compare with the current configuration or the defaults. */
  readonly against: 'present' | 'defaults';
  readonly differences: readonly Difference[];
}

/** Lists each changed field with its old and new value, and flags changes that are impossible or irreversible. */
export function Differences({ fields, texts, against, differences }: DifferencesProps) {
  const { t } = useTranslation();
  const isEdit = against === 'present';
  return differences.length === 0 ? (
    <p className="text-text-2">{t(isEdit ? 'wizard:review.same' : 'wizard:review.nothing')}</p>
  ) : (
    <FieldTable
      id="wizard-differences"
      heads={[
        t('wizard:review.field'),
        t(isEdit ? 'wizard:review.before' : 'wizard:review.standard'),
        t(isEdit ? 'wizard:review.after' : 'wizard:review.value'),
      ]}
      rows={differences.flatMap(({ field, before, after, mark }) => {
        const shape = fields[field];
        if (shape === undefined) return [];
        const cells = [before, after].map((value) => describeConfigValue(t, texts, field, shape, value));
        return [{ field, label: <Label text={texts.label(field)} mark={mark} />, cells, mark: mark.kind }];
      })}
    />
  );
}

function Label({ text, mark }: { readonly text: string; readonly mark: ChangeMark }) {
  const { t } = useTranslation();
  const effect = describeChangeMark(t, mark);
  if (effect === null) return text;
  const isRefused = mark.kind === 'cannotChange';
  return (
    <>
      {text}
      <span className={`type-small flex items-center gap-1 ${isRefused ? 'text-crit-ink' : 'text-warn-ink'}`}>
        <Mark tone={isRefused ? 'crit' : 'warn'} size={10} />
        {effect}
      </span>
    </>
  );
}

function describeChangeMark(t: Translate, mark: ChangeMark): string | null {
  switch (mark.kind) {
    case 'free':
      return null;
    case 'cannotChange':
      return t('wizard:mark.cannotChange');
    case 'cannotUndo':
      return t(`wizard:mark.${mark.why}`);
  }
}

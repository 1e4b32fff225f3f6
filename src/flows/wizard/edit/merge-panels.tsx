import type { ReactNode } from 'react';
import type { ConfigFields, Shape } from '#domain/config/schema/field.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeConfigValue } from '#flows/wizard/config-value-text.ts';
import { FieldTable } from '#flows/wizard/field-table.tsx';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import type { EditForm } from './use-edit-form.ts';

interface MergeProps<F extends ConfigFields> {
  readonly fields: F;
  readonly texts: FormTexts;
  readonly wizard: Pick<EditForm<F>, 'conflicts' | 'meanwhile' | 'choose'>;
  /** The review, shown once all conflicts are resolved. */
  readonly children: ReactNode;
}

/**
 * Shows changes that others made during the edit: first the conflicts to resolve, then the other changes next to the
 * review.
 */
export function Merge<F extends ConfigFields>({ fields, texts, wizard, children }: MergeProps<F>) {
  const { t } = useTranslation();
  const { conflicts, choose } = wizard;
  const meanwhile = wizard.meanwhile.filter(({ field }) => !conflicts.some((one) => one.field === field));
  const formatValue = (field: string, value: unknown) => {
    const shape: Shape | undefined = fields[field];
    return shape === undefined ? '' : describeConfigValue(t, texts, field, shape, value);
  };
  return (
    <>
      {conflicts.length > 0 && (
        <Panel title={t('wizard:merge.conflicts')}>
          <p className="py-2 text-text-2">{t('wizard:merge.choose')}</p>
          <FieldTable
            id="wizard-conflicts"
            heads={[
              t('wizard:review.field'),
              t('wizard:merge.before'),
              t('wizard:merge.theirs'),
              t('wizard:merge.yours'),
            ]}
            rows={conflicts.map(({ field, before, choices }) => ({
              field,
              label: texts.label(field),
              cells: [
                formatValue(field, before),
                <ConflictChoice
                  key="theirs"
                  value={formatValue(field, choices.present)}
                  label={t('wizard:merge.keep')}
                  onChoose={() => choose(field, 'present')}
                />,
                <ConflictChoice
                  key="yours"
                  value={formatValue(field, choices.typed)}
                  label={t('wizard:merge.take')}
                  onChoose={() => choose(field, 'typed')}
                />,
              ],
            }))}
          />
        </Panel>
      )}
      {meanwhile.length > 0 && (
        <Panel title={t('wizard:merge.meanwhile')}>
          <FieldTable
            id="wizard-meanwhile"
            heads={[t('wizard:review.field'), t('wizard:merge.before'), t('wizard:review.before')]}
            rows={meanwhile.map(({ field, before, after }) => ({
              field: String(field),
              label: texts.label(String(field)),
              cells: [formatValue(String(field), before), formatValue(String(field), after)],
            }))}
          />
        </Panel>
      )}
      {conflicts.length === 0 && children}
    </>
  );
}

interface ConflictChoiceProps {
  readonly value: string;
  readonly label: string;
  readonly onChoose: () => void;
}

function ConflictChoice({ value, label, onChoose }: ConflictChoiceProps) {
  return (
    <span className="flex flex-col items-start gap-1.5">
      {value}
      <Button size="small" onClick={onChoose}>
        {label}
      </Button>
    </span>
  );
}

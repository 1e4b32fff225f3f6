import { useState } from 'react';
import { isSubjectFilter } from '#domain/cluster/model/client-list.ts';
import { unescaped } from '#lib/typed-text.ts';
import { literal } from '#text/literal.ts';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Applies a subject on Enter or when the field is left, because each one is a request to all servers. */
export function SubjectField({
  value,
  onValue,
}: {
  readonly value: string;
  readonly onValue: (value: string) => void;
}) {
  const { t } = useTranslation();
  const [draft, setDraft] = useState({ of: value, text: literal(value) });
  if (draft.of !== value) setDraft({ of: value, text: literal(value) });
  const apply = () => onValue(unescaped(draft.text.trim()));
  return (
    <div className="w-48">
      <TextField
        label={t('clients:subject.label')}
        labelHidden
        placeholder={t('clients:subject.placeholder')}
        title={t('clients:subject.hint')}
        type="search"
        maxLength={200}
        value={draft.text}
        error={value === '' || isSubjectFilter(value) ? undefined : t('clients:subject.invalid')}
        onChange={({ target }) => {
          setDraft({ of: value, text: target.value });
          if (target.value === '') onValue('');
        }}
        onBlur={apply}
        onKeyDown={({ key }) => {
          if (key === 'Enter') apply();
        }}
      />
    </div>
  );
}

import { useState } from 'react';
import { literal } from '#text/literal.ts';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { isTypedAs } from './typed-confirmation.ts';

/** The field in which a removal is confirmed by typing a name, and why its button is refused until then. */
export function useTypedName(name: string) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState('');
  const hint = t('actions:type', { text: literal(name) });
  return {
    refused: isTypedAs(typed, name) ? undefined : hint,
    clear: () => setTyped(''),
    field: (
      <TextField
        label={t('actions:confirmation')}
        hint={hint}
        mono
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
    ),
  };
}

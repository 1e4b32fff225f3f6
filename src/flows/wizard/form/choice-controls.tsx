import { supportsRelease } from '#domain/base/version.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { joinSentences } from '#text/locale.ts';
import { CheckField, RadioField } from '#ui/choice-field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useFormFrame } from './frame.tsx';
import { NoteLines, useNotes, type FormFieldSlot } from './notes.tsx';
import { textOf, useDraft } from './use-draft.ts';

type ChoiceFieldShape = Extract<Shape, { readonly kind: 'choice' }>;

/** Radio buttons, each with a line of help. */
export function ChoiceControl({ place, shape }: { readonly place: FormFieldSlot; readonly shape: ChoiceFieldShape }) {
  const { t } = useTranslation();
  const { texts, version } = useFormFrame();
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place);
  return (
    <RadioField
      label={place.label}
      configKey={notes.configKey}
      field={place.path}
      value={textOf(value) === '' ? shape.default : textOf(value)}
      options={Object.entries(shape.options).map(([option, since]) => ({
        value: option,
        label: texts.option(place.path, option),
        help: joinSentences([
          texts.optionHelp(place.path, option),
          supportsRelease(version, since) ? '' : t('wizard:since', { since }),
        ]),
      }))}
      error={notes.error}
      hint={<NoteLines notes={notes} />}
      onValue={set}
    />
  );
}

export function FlagControl(place: FormFieldSlot) {
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place);
  return (
    <CheckField
      label={place.label}
      configKey={notes.configKey}
      field={place.path}
      checked={value === true}
      error={notes.error}
      hint={<NoteLines notes={notes} />}
      onChecked={set}
    />
  );
}

import type { Limit } from '#domain/base/count.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { TextField } from '#ui/field.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useFormFrame } from './frame.tsx';
import { NoteLines, useNotes, type FormFieldSlot } from './notes.tsx';
import { formatServerDefault, readBack } from './read-back.ts';
import { textOf, useDraft } from './use-draft.ts';

/** Input for a number with a unit. Shows how the input was parsed. */
export function UnitControl(place: FormFieldSlot) {
  const { t } = useTranslation();
  const { fields, filledIn = {} } = useFormFrame();
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place, place.shape.kind === 'durations');
  const text = textOf(value);
  const read = readBack(place.shape, text);
  return (
    <TextField
      label={place.label}
      configKey={notes.configKey}
      hint={<NoteLines notes={notes} read={read === null ? null : t('wizard:readAs', { value: read })} />}
      error={notes.error}
      mono
      inputMode="text"
      placeholder={placeholderOf(t, place.shape, filledIn[place.path] || fields[place.path]?.serverDefault)}
      value={text}
      data-field={place.path}
      onChange={({ target }) => set(target.value)}
    />
  );
}

/** Returns the value that an empty field stands for. */
function placeholderOf(t: Translate, shape: Shape, serverDefault: Limit | undefined): string {
  if (serverDefault !== undefined && serverDefault !== 'unlimited') return formatServerDefault(shape, serverDefault);
  if (shape.kind === 'limit' || shape.kind === 'byteLimit')
    return shape.default === 'unlimited' ? t('wizard:unlimited') : t('wizard:serverDefault');
  return shape.kind === 'count' && shape.default !== 0 ? String(shape.default) : '';
}

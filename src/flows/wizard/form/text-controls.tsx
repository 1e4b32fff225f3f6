import { useId } from 'react';
import { literal } from '#text/literal.ts';
import { TextArea, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useFormFrame } from './frame.tsx';
import { NoteLines, useNotes, type FormFieldSlot } from './notes.tsx';
import { textOf, useDraft } from './use-draft.ts';

/** A name, free text or a single subject. */
export function TextControl(place: FormFieldSlot) {
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place);
  const list = useId();
  const { suggestions } = useFormFrame();
  const typed = textOf(value);
  const names = suggestions?.(place.path) ?? [];
  return (
    <>
      <TextField
        label={place.label}
        configKey={notes.configKey}
        hint={<NoteLines notes={notes} />}
        error={notes.error}
        mono={place.shape.kind !== 'text'}
        value={typed}
        data-field={place.path}
        {...(names.length === 0 ? {} : { list })}
        onChange={({ target }) => set(target.value)}
      />
      {names.length > 0 && (
        <datalist id={list}>
          {suggestionsFor(typed, names).map((one) => (
            <option key={one} value={one} label={literal(one)} />
          ))}
        </datalist>
      )}
    </>
  );
}

/** Maximum suggestions shown. An account may have ten thousand names. */
const maxSuggestions = 200;

/** Returns the names that contain the input, ignoring case; none if the input matches one exactly. */
function suggestionsFor(typed: string, names: readonly string[]): readonly string[] {
  const wanted = typed.trim().toLowerCase();
  if (names.includes(typed)) return [];
  return names.filter((name) => name.toLowerCase().includes(wanted)).slice(0, maxSuggestions);
}

/** A list with one entry per line, so that fifty subjects can be pasted at once. */
export function LinesControl(place: FormFieldSlot) {
  const { t } = useTranslation();
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place, true);
  const lines = textOf(value).split('\n').length;
  return (
    <TextArea
      label={place.label}
      configKey={notes.configKey}
      hint={<NoteLines notes={{ ...notes, lines: [...notes.lines, t('wizard:newLine')] }} />}
      error={notes.error}
      mono
      rows={Math.min(Math.max(lines + 1, 2), 10)}
      value={textOf(value)}
      data-field={place.path}
      onChange={({ target }) => set(target.value)}
    />
  );
}

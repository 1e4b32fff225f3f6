import { Plus, X } from 'lucide-react';
import { useFieldArray } from 'react-hook-form';
import { Button, IconButton } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { GroupCaption } from '#ui/field-caption.tsx';
import { useTranslation } from '#ui/translate.ts';
import { NoteLines, useNotes, type FormFieldSlot } from './notes.tsx';
import { textOf, useDraft } from './use-draft.ts';

/** User-defined key-value pairs, one per row. */
export function EntriesControl(place: FormFieldSlot) {
  const { t } = useTranslation();
  const { fields, append, remove } = useFieldArray({ name: place.path });
  const notes = useNotes(place, true);
  return (
    <fieldset className="flex min-w-0 flex-col gap-2">
      <legend className="sr-only">{place.label}</legend>
      <GroupCaption label={place.label} configKey={notes.configKey} />
      {fields.map(({ id }, index) => (
        <Entry key={id} path={`${place.path}.${index}`} number={index + 1} onRemove={() => remove(index)} />
      ))}
      <div>
        <Button size="small" data-field={place.path} onClick={() => append({ key: '', value: '' })}>
          <Plus size={14} aria-hidden />
          {t('wizard:entry.add')}
        </Button>
      </div>
      <div className="type-small text-text-3">
        {notes.error !== undefined && <p className="text-crit-ink">{notes.error}</p>}
        <NoteLines notes={notes} />
      </div>
    </fieldset>
  );
}

interface EntryProps {
  readonly path: string;
  readonly number: number;
  readonly onRemove: () => void;
}

function Entry({ path, number, onRemove }: EntryProps) {
  const { t } = useTranslation();
  const key = useDraft(`${path}.key`);
  const value = useDraft(`${path}.value`);
  return (
    <div className="grid grid-cols-[1fr_2fr_auto] items-end gap-2">
      <TextField
        label={t('wizard:entry.keyLabel', { number })}
        labelHidden
        placeholder={t('wizard:entry.key')}
        mono
        value={textOf(key.value)}
        data-field={path}
        onChange={({ target }) => key.set(target.value)}
      />
      <TextField
        label={t('wizard:entry.valueLabel', { number })}
        labelHidden
        placeholder={t('wizard:entry.value')}
        value={textOf(value.value)}
        onChange={({ target }) => value.set(target.value)}
      />
      <IconButton label={t('wizard:entry.remove', { number })} onClick={onRemove}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  );
}

import { useId } from 'react';
import type { Shape } from '../../../domain/config/schema/field';
import { supportsRelease } from '../../../domain/config/schema/release';
import { RadioField } from '../../../ui/choice-field';
import { joinSentences } from '../../../ui/locale';
import { useTranslation } from '../../../ui/translate';
import { ConfigKey, GroupCaption } from './config-key';
import { useFormFrame } from './frame';
import { NoteLines, useNotes, type FormFieldSlot } from './notes';
import { textOf, useDraft } from './use-draft';

type ChoiceFieldShape = Extract<Shape, { readonly kind: 'choice' }>;

/** Radio buttons, each with a line of help. */
export function ChoiceControl({ place, shape }: { readonly place: FormFieldSlot; readonly shape: ChoiceFieldShape }) {
  const { t } = useTranslation();
  const { texts, version } = useFormFrame();
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place);
  return (
    <div className="flex min-w-0 flex-col gap-1 [&_legend]:sr-only">
      <GroupCaption place={place} />
      <RadioField
        label={place.label}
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
        disabled={notes.isLocked}
        error={notes.error}
        hint={<NoteLines notes={notes} />}
        onValue={set}
      />
    </div>
  );
}

/** A checkbox laid out like `CheckField`, with the configuration key beside its label. */
export function FlagControl(place: FormFieldSlot) {
  const id = useId();
  const { value, set } = useDraft(place.path);
  const notes = useNotes(place);
  return (
    <div className="flex min-w-0 items-start gap-2">
      <input
        id={id}
        type="checkbox"
        className="mt-1 accent-accent"
        checked={value === true}
        disabled={notes.isLocked}
        aria-invalid={notes.error === undefined ? undefined : true}
        aria-describedby={`${id}-note`}
        data-field={place.path}
        onChange={({ target }) => set(target.checked)}
      />
      <div className="flex min-w-0 flex-wrap items-baseline gap-x-2">
        <label htmlFor={id}>{place.label}</label>
        <ConfigKey path={place.path} />
        <div id={`${id}-note`} className="type-small w-full text-text-3">
          {notes.error !== undefined && <p className="text-crit-ink">{notes.error}</p>}
          <NoteLines notes={notes} />
        </div>
      </div>
    </div>
  );
}

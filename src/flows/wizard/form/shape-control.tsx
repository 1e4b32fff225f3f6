import { Plus, X } from 'lucide-react';
import { useFieldArray } from 'react-hook-form';
import { blankDrafts } from '#domain/config/form/draft.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { isRecord } from '#lib/is-record.ts';
import { withLabel } from '#text/locale.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { GroupCaption } from '#ui/field-caption.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ChoiceControl, FlagControl } from './choice-controls.tsx';
import { EntriesControl } from './entries-control.tsx';
import { useFormFrame } from './frame.tsx';
import { NoteLines, useNotes, type FormFieldSlot } from './notes.tsx';
import { LinesControl, TextControl } from './text-controls.tsx';
import { UnitControl } from './unit-control.tsx';
import { usePart } from './use-draft.ts';

type PartFieldShape = Extract<Shape, { readonly kind: 'part' }>;
type PartListFieldShape = Extract<Shape, { readonly kind: 'parts' }>;

/** Picks the control for a field by its type. */
export function ShapeControl({ place }: { readonly place: FormFieldSlot }) {
  const { shape } = place;
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
      return <TextControl {...place} />;
    case 'subjects':
    case 'texts':
      return <LinesControl {...place} />;
    case 'count':
    case 'limit':
    case 'byteLimit':
    case 'duration':
    case 'durations':
    case 'time':
      return <UnitControl {...place} />;
    case 'flag':
      return <FlagControl {...place} />;
    case 'entries':
      return <EntriesControl {...place} />;
    case 'choice':
      return <ChoiceControl place={place} shape={shape} />;
    case 'part':
      return <PartControl place={place} shape={shape} />;
    case 'parts':
      return <PartsControl place={place} shape={shape} />;
  }
}

/** An optional group of related fields. */
function PartControl({ place, shape }: { readonly place: FormFieldSlot; readonly shape: PartFieldShape }) {
  const { t } = useTranslation();
  const { value, set } = usePart(place.path);
  const notes = useNotes(place);
  const isPresent = isRecord(value);
  const action = t(isPresent ? 'wizard:remove' : 'wizard:add');
  return (
    <fieldset className="flex min-w-0 flex-col gap-2">
      <legend className="sr-only">{place.label}</legend>
      <div className="flex items-center justify-between gap-2">
        <GroupCaption label={place.label} configKey={notes.configKey} />
        <Button
          size="small"
          data-field={place.path}
          aria-label={withLabel(action, place.label)}
          onClick={() => set(isPresent ? null : blankDrafts(shape.fields))}
        >
          {isPresent ? <X size={14} aria-hidden /> : <Plus size={14} aria-hidden />}
          {action}
        </Button>
      </div>
      {isPresent && <PartFields path={place.path} shape={shape} />}
      <div className="type-small text-text-3">
        {notes.error !== undefined && <p className="text-crit-ink">{notes.error}</p>}
        <NoteLines notes={notes} />
      </div>
    </fieldset>
  );
}

/** An ordered list of field groups. */
function PartsControl({ place, shape }: { readonly place: FormFieldSlot; readonly shape: PartListFieldShape }) {
  const { t } = useTranslation();
  const { fields, append, remove } = useFieldArray({ name: place.path });
  const notes = useNotes(place);
  const addKey = shape.part === 'source' || shape.part === 'transform' ? shape.part : 'other';
  return (
    <fieldset className="flex min-w-0 flex-col gap-2">
      <legend className="sr-only">{place.label}</legend>
      <GroupCaption label={place.label} configKey={notes.configKey} />
      {fields.map(({ id }, index) => {
        const item = { name: place.label, number: index + 1 };
        return (
          <div key={id} role="group" aria-label={t('wizard:item', item)} className="flex items-start gap-1">
            <div className="min-w-0 flex-1">
              <PartFields path={`${place.path}.${index}`} shape={shape} />
            </div>
            <IconButton label={t('wizard:removeItem', item)} onClick={() => remove(index)}>
              <X size={16} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      <div>
        <Button size="small" data-field={place.path} onClick={() => append(blankDrafts(shape.fields))}>
          <Plus size={14} aria-hidden />
          {t(`wizard:addPart.${addKey}`)}
        </Button>
      </div>
      <div className="type-small text-text-3">
        {notes.error !== undefined && <p className="text-crit-ink">{notes.error}</p>}
        <NoteLines notes={notes} />
      </div>
    </fieldset>
  );
}

function PartFields({ path, shape }: { readonly path: string; readonly shape: PartFieldShape | PartListFieldShape }) {
  const { texts } = useFormFrame();
  return (
    <div className="@container border-l border-line-strong pl-3">
      <div className="grid gap-3 @lg:grid-cols-2">
        {Object.entries(shape.fields).map(([key, inner]) => (
          <div key={key} className={isWide(inner) ? '@lg:col-span-2' : undefined}>
            <ShapeControl
              place={{
                path: `${path}.${key}`,
                shape: inner,
                label: texts.partLabel(shape.part, key),
                help: texts.partHelp(shape.part, key),
              }}
            />
          </div>
        ))}
      </div>
    </div>
  );
}

const isWide = ({ kind }: Shape) => kind === 'part' || kind === 'parts' || kind === 'texts' || kind === 'subjects';

import { useMemo, useState } from 'react';
import { useForm, useWatch, type FieldValues } from 'react-hook-form';
import { deepEqual, keepIdentity } from '#domain/base/equality.ts';
import { draftsOf, restoreDrafts, type Drafts } from '#domain/config/form/draft.ts';
import {
  beginEdit,
  conflictsOf,
  editedConfig,
  rebaseEdit,
  resolveConflict,
  typedFields,
  type ConfigEdit,
  type EditConflict,
} from '#domain/config/form/edit.ts';
import type { MergeResult } from '#domain/config/form/merge.ts';
import { readSavedEdit, toSavedEdit } from '#domain/config/form/saved-edit.ts';
import { relocateUnknownFields } from '#domain/config/form/unknown-fields.ts';
import { changesBetween, type FieldChange } from '#domain/config/schema/diff.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { loadSavedDraft, type DraftKeys } from '#state/stored/saved-drafts.ts';
import { useDraftPersistence } from '#flows/wizard/use-draft-persistence.ts';
import type { InitialConfig, WizardForm, WizardProgress } from '#flows/wizard/wizard-form.ts';

export interface EditForm<F extends ConfigFields> extends WizardForm<F> {
  /** The configuration as last reported. */
  readonly present: InitialConfig<F>;
  /** Changes made by others since the form was opened. */
  readonly meanwhile: readonly FieldChange<F>[];
  readonly conflicts: readonly EditConflict[];
  readonly choose: (field: string, side: keyof MergeResult) => void;
  /** Applies drafts of some fields to the form. */
  readonly take: (drafts: Drafts) => void;
  /** Rebases the edit onto the current configuration, unless it was already sent. */
  readonly follow: (reported: InitialConfig<F>) => void;
}

/**
 * Form state for editing an existing asset, kept across reloads. `isReviewed`: the review is shown instead of the form.
 */
export function useEditForm<F extends ConfigFields>(
  fields: F,
  first: InitialConfig<F>,
  keys: DraftKeys,
  isReviewed: boolean,
): EditForm<F> {
  const [present, setPresent] = useState(first);
  const [kept] = useState(() => loadSavedDraft(keys.own));
  const [begun] = useState(() => {
    const restored = kept && readSavedEdit(fields, kept);
    return restored === null ? beginEdit(fields, first.config) : rebaseEdit(fields, restored, first.config);
  });
  const [restoredAt, setRestoredAt] = useState(kept?.at ?? null);
  const [{ opened, base }, setGround] = useState<Omit<ConfigEdit<F>, 'drafts'>>(begun);
  const [replaced, setReplaced] = useState<ConfigEdit<F> | null>(null);
  const [progress, setProgress] = useState<WizardProgress>('typing');
  // Widened on purpose: the form library's types would recurse endlessly into drafts.
  const defaultValues: FieldValues = begun.drafts;
  const form = useForm({ defaultValues });
  const values: unknown = useWatch({ control: form.control });

  const edit = useMemo(
    () => ({ opened, base, drafts: restoreDrafts(fields, values, draftsOf(fields, base)) }),
    [fields, opened, base, values],
  );
  const { config, faults } = useMemo(() => editedConfig(fields, edit), [fields, edit]);
  const isTouched = useMemo(() => Object.keys(typedFields(fields, edit)).length > 0, [fields, edit]);
  const isDone = progress === 'done';
  useDraftPersistence(
    useMemo(() => [keys.own], [keys]),
    useMemo(
      () => (isTouched && !isDone ? { ...toSavedEdit(fields, edit), beside: null } : null),
      [fields, edit, isTouched, isDone],
    ),
    kept,
  );

  const put = (next: ConfigEdit<F>) => {
    form.reset(next.drafts);
    setGround(next);
  };
  const replace = (next: ConfigEdit<F>) => {
    setReplaced(isTouched ? edit : null);
    setRestoredAt(null);
    put(next);
  };
  const unknown = useMemo(() => relocateUnknownFields(fields, present, config), [fields, present, config]);
  const [wasReviewed, setWasReviewed] = useState(isReviewed);
  if (wasReviewed !== isReviewed) {
    setWasReviewed(isReviewed);
    setProgress('typing');
    // Back in the form, the applied configuration is the current one and the base of the next edit.
    if (isDone) {
      setGround({ opened: config, base: config });
      setPresent({ config, unknown });
    }
  }
  return {
    form,
    config,
    faults,
    unknown,
    leaveOut: null,
    base: opened,
    restoredAt: isTouched ? restoredAt : null,
    isTouched,
    undo:
      replaced === null
        ? null
        : () => {
            put(replaced);
            setReplaced(null);
            setProgress('typing');
          },
    restart: () => replace(beginEdit(fields, present.config)),
    // If the user went on typing, ignore `done`: the change then shows up like any other concurrent change.
    progress: (to) => setProgress((now) => (to === 'done' && now !== 'sent' ? now : to)),
    isDone,
    present,
    meanwhile: useMemo(
      () => changesBetween(fields, opened, present.config, () => ({ kind: 'free' })),
      [fields, opened, present],
    ),
    conflicts: useMemo(() => conflictsOf(fields, edit, present.config), [fields, edit, present]),
    choose: (field, side) => {
      const next = resolveConflict(fields, edit, present.config, { field, side });
      if (side === 'typed') put(next);
      else replace(next);
    },
    take: (drafts) => replace({ ...edit, drafts: { ...edit.drafts, ...drafts } }),
    follow: (reported) => {
      if (progress !== 'typing') return;
      const next = rebaseEdit(fields, edit, reported.config);
      if (!deepEqual(next, edit)) put(next);
      setPresent(keepIdentity(present, { config: reported.config, unknown: reported.unknown }));
    },
  };
}

import { useMemo, useState } from 'react';
import { useForm, useWatch, type FieldValues } from 'react-hook-form';
import { deepEqual } from '#domain/base/equality.ts';
import { draftsOf, readDrafts, restoreDrafts, type Drafts } from '#domain/config/form/draft.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import { isRecord } from '#lib/is-record.ts';
import { forgetDraft, loadSavedDraft, type DraftKeys, type KeptDraft } from '#state/stored/saved-drafts.ts';
import { currentTime } from '#ui/use-now.ts';
import { useDraftPersistence } from './use-draft-persistence.ts';
import type { InitialConfig, WizardForm } from './wizard-form.ts';

export interface NewForm<F extends ConfigFields> extends WizardForm<F> {
  /** Replaces all input. `undo` restores it once. */
  readonly replace: (beginning: InitialConfig<F>) => void;
  /** Gives up the stored draft and returns the input, for the form of another account; `null` if there is none. */
  readonly handOver: () => KeptDraft | null;
}

interface Typed {
  readonly drafts: Drafts;
  readonly unknown: readonly UnknownField[];
}

/** Form state for creating an asset, kept across reloads. */
export function useNewForm<F extends ConfigFields>(
  fields: F,
  beginning: InitialConfig<F>,
  keys: DraftKeys,
  handed: KeptDraft | null = null,
): NewForm<F> {
  const first = useMemo(() => draftsOf(fields, beginning.config), [fields, beginning]);
  const [kept] = useState(() => handed ?? loadSavedDraft(keys.own) ?? loadSavedDraft(keys.released));
  const [restoredAt, setRestoredAt] = useState(handed === null ? (kept?.at ?? null) : null);
  const [unknown, setUnknown] = useState(kept === null ? beginning.unknown : unknownOf(kept.beside));
  const [replaced, setReplaced] = useState<Typed | null>(null);
  // Widened on purpose: the form library's types would recurse endlessly into drafts.
  const defaultValues: FieldValues = kept === null ? first : restoreDrafts(fields, kept.drafts, first);
  const form = useForm({ defaultValues });
  const values: unknown = useWatch({ control: form.control });
  const [done, setDone] = useState<Drafts | null>(null);
  const { config, faults } = useMemo(() => readDrafts(fields, values), [fields, values]);
  const [base, setBase] = useState(config);
  const typed = useMemo(() => restoreDrafts(fields, values, first), [fields, values, first]);
  const isDone = done !== null && deepEqual(done, typed);
  const isTouched = !deepEqual(typed, first) || unknown !== beginning.unknown;
  useDraftPersistence(
    useMemo(() => [keys.own, keys.released], [keys]),
    useMemo(
      () => (isTouched && !isDone ? { drafts: typed, beside: unknown } : null),
      [isTouched, isDone, typed, unknown],
    ),
    kept,
  );

  const put = (next: Typed) => {
    form.reset(next.drafts);
    setUnknown(next.unknown);
    setRestoredAt(null);
  };
  return {
    form,
    config,
    faults,
    unknown,
    leaveOut: () => setUnknown([]),
    base,
    restoredAt,
    isTouched,
    handOver: () => {
      for (const key of [keys.own, keys.released]) forgetDraft(key);
      return isTouched ? { at: currentTime(), drafts: typed, beside: unknown } : null;
    },
    replace: (next) => {
      const drafts = draftsOf(fields, next.config);
      const isLost = Object.keys(typed).some(
        (field) => !deepEqual(typed[field], first[field]) && !deepEqual(typed[field], drafts[field]),
      );
      setReplaced(isLost ? { drafts: typed, unknown } : null);
      put({ drafts, unknown: next.unknown });
      setBase(next.config);
    },
    undo:
      replaced === null
        ? null
        : () => {
            put(replaced);
            setBase(readDrafts(fields, replaced.drafts).config);
            setReplaced(null);
          },
    restart: () => {
      setReplaced(isTouched ? { drafts: typed, unknown } : null);
      put({ drafts: first, unknown: beginning.unknown });
      setBase(beginning.config);
    },
    progress: (to) => {
      if (to === 'done') setDone(typed);
    },
    isDone,
  };
}

function unknownOf(beside: unknown): readonly UnknownField[] {
  if (!Array.isArray(beside)) return [];
  return beside.flatMap((one: unknown): readonly UnknownField[] => {
    if (!isRecord(one) || !Array.isArray(one['path'])) return [];
    const path = one['path'].filter(
      (step): step is string | number => typeof step === 'string' || typeof step === 'number',
    );
    return [{ path, value: one['value'] }];
  });
}

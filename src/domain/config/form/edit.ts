import { deepEqual } from '#domain/base/equality.ts';
import { assertConfig } from '#domain/config/schema/config.ts';
import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import { draftOf, draftsOf, readDrafts, type Draft, type DraftFault, type Drafts } from './draft.ts';
import { isConflict, mergeValue, type MergeResult } from './merge.ts';

/*
 * Edits an existing configuration that others may change concurrently. The edit consists of only the fields that the
 * user changed, and is rebased onto the current configuration.
 */

/** The form values and their starting point. */
export interface ConfigEdit<F extends ConfigFields> {
  /** The configuration when the form was opened, used to detect changes by others. */
  readonly opened: ConfigOf<F>;
  /** The value that each field is edited from: the current one, except for fields with an unresolved conflict. */
  readonly base: ConfigOf<F>;
  readonly drafts: Drafts;
}

/** A field that both sides changed in incompatible ways. */
export interface EditConflict {
  readonly field: string;
  readonly before: unknown;
  /** The resulting value for each choice. Compatible changes are included in both. */
  readonly choices: MergeResult;
}

export function beginEdit<F extends ConfigFields>(fields: F, present: ConfigOf<F>): ConfigEdit<F> {
  return { opened: present, base: present, drafts: draftsOf(fields, present) };
}

/** The drafts of the fields that the user changed. */
export function typedFields<F extends ConfigFields>(
  fields: F,
  { base, drafts }: Omit<ConfigEdit<F>, 'opened'>,
): Drafts {
  const untouched = draftsOf(fields, base);
  return Object.fromEntries(Object.entries(drafts).filter(([field, draft]) => !deepEqual(draft, untouched[field])));
}

/** The resulting configuration. Untouched fields keep their exact values. */
export function editedConfig<F extends ConfigFields>(
  fields: F,
  edit: Omit<ConfigEdit<F>, 'opened'>,
): { readonly config: ConfigOf<F>; readonly faults: readonly DraftFault[] } {
  const typed = typedFields(fields, edit);
  const read = readDrafts(fields, edit.drafts);
  const values = new Map<string, unknown>(Object.entries(read.config));
  const given = Object.fromEntries(Object.keys(typed).map((field) => [field, values.get(field)]));
  const config: unknown = { ...edit.base, ...given };
  assertConfig(fields, config);
  return { config, faults: read.faults.filter(({ path }) => fieldOf(path) in typed) };
}

/** Rebases the edit onto the current configuration. Conflicting or unparsable fields stay as entered. */
export function rebaseEdit<F extends ConfigFields>(
  fields: F,
  edit: ConfigEdit<F>,
  present: ConfigOf<F>,
): ConfigEdit<F> {
  const changed = mergedFields(fields, edit, present).filter(({ merged }) => !isConflict(merged));
  const draftFor = ({ shape, draft, sides, merged: { typed } }: MergedField): Draft =>
    deepEqual(typed, sides.typed) && !deepEqual(typed, sides.present) ? draft : draftOf(shape, typed);
  return withFields(
    fields,
    edit,
    changed.map((one) => ({ field: one.field, base: one.sides.present, draft: draftFor(one) })),
  );
}

export function conflictsOf<F extends ConfigFields>(
  fields: F,
  edit: ConfigEdit<F>,
  present: ConfigOf<F>,
): readonly EditConflict[] {
  return mergedFields(fields, edit, present)
    .filter(({ merged }) => isConflict(merged))
    .map(({ field, sides, merged }) => ({ field, before: sides.before, choices: merged }));
}

export function resolveConflict<F extends ConfigFields>(
  fields: F,
  edit: ConfigEdit<F>,
  present: ConfigOf<F>,
  choice: { readonly field: string; readonly side: keyof MergeResult },
): ConfigEdit<F> {
  const chosen = mergedFields(fields, edit, present).filter(({ field }) => field === choice.field);
  return withFields(
    fields,
    edit,
    chosen.map(({ field, shape, sides, merged }) => ({
      field,
      base: sides.present,
      draft: draftOf(shape, merged[choice.side]),
    })),
  );
}

type MergedField = ReturnType<typeof mergedFields>[number];

/** All fields except those whose input cannot be parsed. */
function mergedFields<F extends ConfigFields>(fields: F, edit: ConfigEdit<F>, present: ConfigOf<F>) {
  const { config, faults } = editedConfig(fields, edit);
  const unread = new Set(faults.map(({ path }) => fieldOf(path)));
  const valuesOf = (of: ConfigOf<F>) => new Map<string, unknown>(Object.entries(of));
  const [before, typed, now] = [valuesOf(edit.base), valuesOf(config), valuesOf(present)];
  return Object.entries(fields)
    .filter(([field]) => !unread.has(field))
    .map(([field, shape]) => {
      const sides = { before: before.get(field), typed: typed.get(field), present: now.get(field) };
      return { field, shape, draft: edit.drafts[field] ?? null, sides, merged: mergeValue(shape, sides) };
    });
}

function withFields<F extends ConfigFields>(
  fields: F,
  { opened, base, drafts }: ConfigEdit<F>,
  changed: readonly { readonly field: string; readonly base: unknown; readonly draft: Draft }[],
): ConfigEdit<F> {
  const next: unknown = { ...base, ...Object.fromEntries(changed.map((one) => [one.field, one.base])) };
  assertConfig(fields, next);
  return {
    opened,
    base: next,
    drafts: { ...drafts, ...Object.fromEntries(changed.map((one) => [one.field, one.draft])) },
  };
}

const fieldOf = (path: string): string => path.split('.')[0] ?? '';

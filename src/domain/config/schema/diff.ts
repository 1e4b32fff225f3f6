import { deepEqual } from '#domain/base/equality.ts';
import type { ConfigFields, ConfigOf, EditRule } from './field.ts';

/** How the server treats a change. */
export type ChangeMark =
  | { readonly kind: 'free' }
  /** The server rejects it or, for `noEffect`, accepts it without renumbering any message. */
  | { readonly kind: 'cannotChange'; readonly why: ImmutableReason }
  /** The server accepts it, and it cannot be reversed. */
  | { readonly kind: 'cannotUndo'; readonly why: IrreversibleReason };

type ImmutableReason = Exclude<EditRule, { readonly kind: 'free' }>['why'];

type IrreversibleReason =
  /** Cannot be turned off again. */
  | 'staysOn'
  /** Messages beyond the new limit are deleted at once. */
  | 'deletesMessages'
  /** The mirror becomes an independent stream. */
  | 'endsMirror';

/** One field that differs. */
export interface FieldChange<F, Key extends keyof F = keyof F> {
  readonly field: Key;
  readonly before: ConfigOf<F>[Key];
  readonly after: ConfigOf<F>[Key];
  readonly mark: ChangeMark;
}

/** The fields in which two configurations differ, in the catalogue's order. */
export function changesBetween<F extends ConfigFields>(
  fields: F,
  before: ConfigOf<F>,
  after: ConfigOf<F>,
  markOf: (field: keyof F) => ChangeMark,
): readonly FieldChange<F>[] {
  const keys: readonly (keyof F)[] = Object.keys(fields);
  return keys
    .filter((field) => !deepEqual(before[field], after[field]))
    .map((field) => ({ field, before: before[field], after: after[field], mark: markOf(field) }));
}

import { isRecord } from '../../../lib/is-record';
import { deepEqual } from '../../base/equality';
import type { ConfigFields, ConfigOf } from '../schema/field';
import { jsonText, parseJsonText } from '../schema/json-text';
import { readConfig } from '../schema/read';
import { writeConfig } from '../schema/write';
import { draftsOf, readDrafts, restoreDrafts, type Draft } from './draft';
import { typedFields, type ConfigEdit } from './edit';

/*
 * An edit as it is kept in the browser: the fields that were typed, and what it began with as a server tells it, so that
 * another release reads it as well.
 */

export function toSavedEdit<F extends ConfigFields>(fields: F, edit: ConfigEdit<F>) {
  const text = (config: ConfigOf<F>) => jsonText(writeConfig(fields, config));
  return { drafts: typedFields(fields, edit), start: { opened: text(edit.opened), base: text(edit.base) } };
}

/** `null`: it does not say what it began with. */
export function readSavedEdit<F extends ConfigFields>(
  fields: F,
  { drafts, start }: { readonly drafts: unknown; readonly start?: unknown },
): ConfigEdit<F> | null {
  if (!isRecord(start)) return null;
  const [opened, base] = [start['opened'], start['base']].map((text) => {
    const json = typeof text === 'string' ? parseJsonText(text) : null;
    return json?.ok === true ? readConfig(fields, json.value).config : null;
  });
  if (opened == null || base == null) return null;
  return { opened, base, drafts: restoreDrafts(fields, drafts, draftsOf(fields, base)) };
}

/** A field in which an old draft differs from what is there. */
export interface LegacyDraftField {
  readonly field: string;
  readonly present: unknown;
  readonly typed: unknown;
  readonly draft: Draft;
  /** What is typed there cannot be read. */
  readonly isUnread: boolean;
}

/**
 * What a draft of the first release holds otherwise than what is there. That one kept every field of the form and not what it
 * began with: nobody can tell which of them was typed.
 */
export function legacyDraftFields<F extends ConfigFields>(
  fields: F,
  drafts: unknown,
  config: ConfigOf<F>,
): readonly LegacyDraftField[] {
  const old = restoreDrafts(fields, drafts, draftsOf(fields, config));
  const { config: read, faults } = readDrafts(fields, old);
  const [typed, present] = [read, config].map((one) => new Map<string, unknown>(Object.entries(one)));
  return Object.keys(fields).flatMap((field) => {
    const isUnread = faults.some(({ path }) => path === field || path.startsWith(`${field}.`));
    if (!isUnread && deepEqual(typed?.get(field), present?.get(field))) return [];
    return [{ field, present: present?.get(field), typed: typed?.get(field), draft: old[field] ?? null, isUnread }];
  });
}

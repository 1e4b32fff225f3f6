import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import { jsonText, parseJsonText } from '#domain/config/schema/json-text.ts';
import { readConfig } from '#domain/config/schema/read.ts';
import { writeConfig } from '#domain/config/schema/write.ts';
import { draftsOf, readDrafts, restoreDrafts, type Draft } from './draft.ts';
import { typedFields, type ConfigEdit } from './edit.ts';

/*
 * Serialises an edit for browser storage: the changed fields, and the starting configurations in wire format so that
 * other releases can read them.
 */

export function toSavedEdit<F extends ConfigFields>(fields: F, edit: ConfigEdit<F>) {
  const text = (config: ConfigOf<F>) => jsonText(writeConfig(fields, config));
  return { drafts: typedFields(fields, edit), start: { opened: text(edit.opened), base: text(edit.base) } };
}

/** Returns `null` if the starting configurations are missing. */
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

/** A field in which a legacy draft differs from the current configuration. */
export interface LegacyDraftField {
  readonly field: string;
  readonly present: unknown;
  readonly typed: unknown;
  readonly draft: Draft;
  /** The draft value cannot be parsed. */
  readonly isUnread: boolean;
}

/**
 * Compares a draft from the first release with the current configuration. That release saved every field but not the
 * starting point, so the user's own changes cannot be identified.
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

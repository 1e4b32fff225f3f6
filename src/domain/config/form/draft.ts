import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import type { Count } from '#domain/base/count.ts';
import { assertConfig } from '#domain/config/schema/config.ts';
import type { ConfigOf, Shape, Shapes } from '#domain/config/schema/field.ts';
import {
  bytesText,
  durationText,
  parseBytes,
  parseCount,
  parseDuration,
  parseTimestamp,
  type UnitFault,
} from './units.ts';

/**
 * A field's form value: strings (numbers with their units, lists as lines), booleans for switches, objects for parts.
 * Plain JSON, so that it survives a reload.
 */
export type Draft = string | boolean | null | readonly Draft[] | { readonly [key: string]: Draft };
export type Drafts = Readonly<Record<string, Draft>>;

/** Input that cannot be parsed. The field uses its default until that is fixed. */
export interface DraftFault {
  /** A dotted path, as in validation problems. */
  readonly path: string;
  readonly fault: UnitFault | 'keyTwice' | 'keyMissing';
}

export interface ReadDrafts<Config> {
  readonly config: Config;
  readonly faults: readonly DraftFault[];
}

/** Converts a configuration to form values. */
export function draftsOf(fields: Shapes, config: Readonly<Record<string, unknown>>): Drafts {
  return Object.fromEntries(Object.entries(fields).map(([key, shape]) => [key, draftOf(shape, config[key])]));
}

export function draftOf(shape: Shape, value: unknown): Draft {
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
    case 'choice':
      return typeof value === 'string' ? value : shape.default;
    case 'subjects':
    case 'texts':
      return list(value).map(String).join('\n');
    case 'count':
      return isCount(value) && !(value === 0 && shape.default === 0) ? String(value) : '';
    case 'limit':
      return limitText(shape.default, value, String);
    case 'byteLimit':
      return limitText(shape.default, value, bytesText);
    case 'duration':
      return isCount(value) && value !== 0 ? durationText(value) : '';
    case 'durations':
      return list(value).filter(isCount).map(durationText).join(' ');
    case 'time':
      return typeof value === 'string' ? value : '';
    case 'flag':
      return value === true;
    case 'entries':
      return isRecord(value) ? Object.entries(value).map(([key, text]) => ({ key, value: String(text) })) : [];
    case 'part':
      return isRecord(value) ? draftsOf(shape.fields, value) : null;
    case 'parts':
      return list(value).map((item) => draftsOf(shape.fields, isRecord(item) ? item : {}));
  }
}

/** The input for "no limit" in fields where empty means something else. */
const unlimitedWord = 'unlimited';

function limitText(defaultValue: unknown, value: unknown, write: (value: Count) => string): string {
  if (value === defaultValue || value === undefined) return '';
  return value === 'unlimited' ? unlimitedWord : isCount(value) ? write(value) : '';
}

/**
 * Parses form values into a configuration. Never throws: drafts may come from storage, saved by another Conclave
 * release.
 */
export function readDrafts<F extends Shapes>(fields: F, drafts: unknown): ReadDrafts<ConfigOf<F>> {
  const reader = new DraftReader();
  const config: unknown = reader.fields(fields, drafts, '');
  assertConfig(fields, config);
  return { config, faults: reader.faults };
}

class DraftReader {
  readonly faults: DraftFault[] = [];

  fields(fields: Shapes, drafts: unknown, prefix: string): Readonly<Record<string, unknown>> {
    const from = isRecord(drafts) ? drafts : {};
    return Object.fromEntries(
      Object.entries(fields).map(([key, shape]) => [key, this.#field(shape, from[key], `${prefix}${key}`)]),
    );
  }

  #field(shape: Shape, draft: unknown, path: string): unknown {
    switch (shape.kind) {
      case 'name':
      case 'text':
      case 'subject':
        return typeof draft === 'string' ? draft : shape.default;
      case 'choice':
        return typeof draft === 'string' && Object.hasOwn(shape.options, draft) ? draft : shape.default;
      case 'subjects':
      case 'texts':
        return linesOf(draft);
      case 'flag':
        return draft === true;
      case 'count':
        return this.#parsed(draft, parseCount, shape.default, path);
      case 'duration':
        return this.#parsed(draft, parseDuration, shape.default, path);
      case 'time':
        return this.#parsed(draft, parseTimestamp, shape.default, path);
      case 'limit':
        return isUnlimited(draft) ? 'unlimited' : this.#parsed(draft, parseCount, shape.default, path);
      case 'byteLimit':
        return isUnlimited(draft) ? 'unlimited' : this.#parsed(draft, parseBytes, shape.default, path);
      case 'durations':
        return wordsOf(draft).map((word, index) => this.#parsed(word, parseDuration, 0, `${path}.${String(index)}`));
      case 'entries':
        return this.#entries(draft, path);
      case 'part':
        return isRecord(draft) ? this.fields(shape.fields, draft, `${path}.`) : null;
      case 'parts':
        return list(draft).map((item, index) => this.fields(shape.fields, item, `${path}.${String(index)}.`));
    }
  }

  #parsed<T>(
    draft: unknown,
    parse: (text: string) => Result<T, UnitFault>,
    defaultValue: T | null,
    path: string,
  ): unknown {
    if (typeof draft !== 'string' || draft.trim() === '') return defaultValue;
    const read = parse(draft);
    if (read.ok) return read.value;
    this.faults.push({ path, fault: read.error });
    return defaultValue;
  }

  #entries(draft: unknown, path: string): Readonly<Record<string, string>> {
    const found = new Map<string, string>();
    for (const [index, item] of list(draft).entries()) {
      if (!isRecord(item)) continue;
      const key = typeof item['key'] === 'string' ? item['key'] : '';
      const value = typeof item['value'] === 'string' ? item['value'] : '';
      if (key === '' && value === '') continue;
      if (key === '') this.faults.push({ path: `${path}.${String(index)}`, fault: 'keyMissing' });
      else if (found.has(key)) this.faults.push({ path: `${path}.${String(index)}`, fault: 'keyTwice' });
      else found.set(key, value);
    }
    return Object.fromEntries(found);
  }
}

/** One trimmed list entry per non-empty line. */
function linesOf(draft: unknown): readonly string[] {
  if (typeof draft !== 'string') return [];
  return draft
    .split(/\r?\n/)
    .map((line) => line.replace(/^[ \t]+|[ \t]+$/g, ''))
    .filter((line) => line !== '');
}

/** Splits a list of durations on spaces or commas. */
export function wordsOf(draft: unknown): readonly string[] {
  return typeof draft === 'string'
    ? draft
        .split(/\s*[,;，、]\s*|\s+(?=[\d.+-])/)
        .map((word) => word.trim())
        .filter((word) => word !== '')
    : [];
}

function isUnlimited(draft: unknown): boolean {
  return typeof draft === 'string' && /^(unlimited|none|∞|-1)$/i.test(draft.trim());
}

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const isCount = (value: unknown): value is Count => typeof value === 'number' || typeof value === 'bigint';

/** Restores saved drafts. Fields of the wrong type fall back to `otherwise`. */
export function restoreDrafts(fields: Shapes, stored: unknown, otherwise: Drafts): Drafts {
  const from = isRecord(stored) ? stored : {};
  return Object.fromEntries(
    Object.entries(fields).map(([key, shape]) => [key, restoreDraft(shape, from[key]) ?? otherwise[key] ?? null]),
  );
}

/** Returns `undefined` if the draft has the wrong type. */
function restoreDraft(shape: Shape, draft: unknown): Draft | undefined {
  switch (shape.kind) {
    case 'flag':
      return typeof draft === 'boolean' ? draft : undefined;
    case 'entries':
      return Array.isArray(draft)
        ? draft.filter(isRecord).map(({ key, value }) => ({ key: text(key), value: text(value) }))
        : undefined;
    case 'part':
      if (draft === null) return null;
      return isRecord(draft) ? restoreDrafts(shape.fields, draft, blankDrafts(shape.fields)) : undefined;
    case 'parts':
      return Array.isArray(draft)
        ? draft.map((item) => restoreDrafts(shape.fields, item, blankDrafts(shape.fields)))
        : undefined;
    case 'name':
    case 'text':
    case 'subject':
    case 'subjects':
    case 'texts':
    case 'count':
    case 'limit':
    case 'byteLimit':
    case 'duration':
    case 'durations':
    case 'time':
    case 'choice':
      return typeof draft === 'string' ? draft : undefined;
  }
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');

/** All fields at their defaults, for a newly added part. */
export function blankDrafts(fields: Shapes): Drafts {
  return draftsOf(fields, Object.fromEntries(Object.entries(fields).map(([key, shape]) => [key, shape.default])));
}

import { isRecord } from '#lib/is-record.ts';
import { count } from '#domain/base/count.ts';
import type { Shape, Shapes } from '#domain/config/schema/field.ts';
import { parseBytes, parseDuration } from './units.ts';

type JsonRecord = Readonly<Record<string, unknown>>;

/**
 * Converts a configuration as people and other tools write it (`"24h"`, `"3"`, `"File"`, `maxAge`) to the server's
 * format. Only unambiguous values are converted; the rest is left for validation to report.
 */
export function normalizeConfig(fields: Shapes, json: JsonRecord): JsonRecord {
  const shapes = new Map(Object.values(fields).map((shape) => [folded(shape.wire), shape]));
  // Servers match field names case-insensitively, and the last duplicate wins.
  return Object.fromEntries(
    Object.entries(json).map(([key, value]) => {
      const shape = shapes.get(folded(key));
      return shape === undefined ? [key, value] : [shape.wire, normalizeValue(shape, value)];
    }),
  );
}

/** Counts the keys that name a known field. */
export function countKnownFields(fields: Shapes, json: JsonRecord): number {
  const names = new Set(Object.values(fields).map(({ wire }) => folded(wire)));
  return Object.keys(json).filter((key) => names.has(folded(key))).length;
}

const folded = (name: string) => name.toLowerCase().replace(/[\s_-]/g, '');

function normalizeValue(shape: Shape, value: unknown): unknown {
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
      return normalizeText(value);
    case 'subjects':
    case 'texts':
      return typeof value === 'string' && /^[^\s,;]+$/.test(value) ? [value] : value;
    case 'count':
    case 'limit':
      return normalizeInteger(value);
    case 'byteLimit':
      // A kB is 1024 bytes in NATS tools and 1000 in most others, so only binary units are converted.
      return typeof value === 'string' && /\d\s*[kmgtp]ib$/i.test(value)
        ? parsed(value, parseBytes)
        : normalizeInteger(value);
    case 'duration':
      return parsed(value, parseDuration);
    case 'durations':
      return Array.isArray(value) ? value.map((item: unknown) => parsed(item, parseDuration)) : value;
    case 'flag':
      return value === 'true' || (value === 'false' ? false : value);
    case 'choice':
      return typeof value === 'string' ? normalizeChoice(shape.options, value) : value;
    case 'time':
      return value;
    case 'entries':
      return isRecord(value)
        ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, normalizeText(item)]))
        : value;
    case 'part':
      return isRecord(value) ? normalizeConfig(shape.fields, value) : value;
    case 'parts':
      return Array.isArray(value)
        ? value.map((item: unknown) => (isRecord(item) ? normalizeConfig(shape.fields, item) : item))
        : value;
  }
}

/** Fractions are not converted: the original may have had more digits. */
function normalizeText(value: unknown): unknown {
  return Number.isInteger(value) || typeof value === 'bigint' || typeof value === 'boolean' ? String(value) : value;
}

function normalizeInteger(value: unknown): unknown {
  return typeof value === 'string' && /^-?\d{1,20}$/.test(value) ? count(BigInt(value)) : value;
}

function parsed(value: unknown, parse: typeof parseBytes): unknown {
  const read = typeof value === 'string' ? parse(value) : null;
  return read?.ok === true ? read.value : value;
}

function normalizeChoice(options: Readonly<Record<string, unknown>>, word: string): string {
  return Object.keys(options).find((option) => folded(option) === folded(word)) ?? word;
}

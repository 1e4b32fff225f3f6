import { isRecord } from '../../../lib/is-record';
import { count } from '../../base/count';
import type { Shape, Shapes } from '../schema/field';
import { parseBytes, parseDuration } from './units';

type JsonRecord = Readonly<Record<string, unknown>>;

/**
 * A configuration as people and other tools write it, in the form that servers take: `"24h"`, `"3"`, `"File"`, `maxAge`. Only
 * what can mean one thing is changed; the rest stays, to be refused by name.
 */
export function normalizeConfig(fields: Shapes, json: JsonRecord): JsonRecord {
  const shapes = new Map(Object.values(fields).map((shape) => [folded(shape.wire), shape]));
  // Servers take names in any case, and the last of two that are the same.
  return Object.fromEntries(
    Object.entries(json).map(([key, value]) => {
      const shape = shapes.get(folded(key));
      return shape === undefined ? [key, value] : [shape.wire, normalizeValue(shape, value)];
    }),
  );
}

/** How many of the names are those of fields. */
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
      // To the tools of NATS a kB has 1024 bytes, to most others 1000.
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

/** A fraction may have been written with more digits. */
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

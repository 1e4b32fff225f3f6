import { isRecord } from '#lib/is-record.ts';
import type { Count } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { isInteger } from './config.ts';
import { goDuration } from './duration.ts';
import type { Shape, Shapes } from './field.ts';
import type { Json } from './write.ts';

/** A Go duration string, as used in Kubernetes resources. */
export const goDurationJson = (value: DurationNs): Json => goDuration(value);

/** Converts a value to another tool's format; `null` if the tool cannot express it. The caller handles nested parts. */
export function exportValue(shape: Shape, value: unknown, duration: (value: DurationNs) => Json | null): Json | null {
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
    case 'choice':
    case 'time':
      return typeof value === 'string' ? value : null;
    case 'flag':
      return typeof value === 'boolean' ? value : null;
    case 'count':
      return integer(value);
    case 'limit':
    case 'byteLimit':
      return value === 'unlimited' ? -1 : integer(value);
    case 'duration':
      return isInteger(value) ? duration(value) : null;
    case 'subjects':
    case 'texts':
    case 'durations':
      return exportList(value, duration);
    case 'entries':
      return exportEntries(value);
    case 'part':
    case 'parts':
      return null;
  }
}

function integer(value: unknown): Count | null {
  return isInteger(value) ? value : null;
}

function exportList(value: unknown, duration: (value: DurationNs) => Json | null): Json | null {
  if (!Array.isArray(value)) return null;
  const items = value.map((item: unknown) =>
    typeof item === 'string' ? item : isInteger(item) ? duration(item) : null,
  );
  return items.includes(null) ? null : items;
}

function exportEntries(value: unknown): Json | null {
  if (!isRecord(value)) return null;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, typeof item === 'string' ? item : '']));
}

/** A tool's names for the fields; `null` for unsupported ones. Excludes nested parts. */
export type ExportFieldNames<F extends Shapes> = Readonly<Partial<Record<keyof F & string, string | null>>>;

/** The fields that are set, under the tool's names, and those that are set but cannot be expressed. */
export function exportFields<F extends Shapes>(
  fields: F,
  config: Readonly<Record<keyof F, unknown>>,
  names: ExportFieldNames<F>,
  duration: (value: DurationNs) => Json | null,
) {
  const written: (readonly [string, Json])[] = [];
  const missing: (keyof F & string)[] = [];
  const known: readonly (keyof F & string)[] = Object.keys(fields);
  const exportNames = new Map<string, string | null | undefined>(Object.entries(names));
  for (const key of known) {
    const shape = fields[key];
    const name = exportNames.get(key);
    if (name === undefined || shape === undefined) continue;
    if (!('always' in shape) && deepEqual(config[key], shape.default)) continue;
    const value = name === null ? null : exportValue(shape, config[key], duration);
    if (name === null || value === null) missing.push(key);
    else written.push([name, value]);
  }
  return { written, missing };
}

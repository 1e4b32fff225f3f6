import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { ConfigOf, Shape, Shapes } from './field.ts';
import type { JsonPath, UnknownField } from './read.ts';
import { isServerMetadata } from './server-metadata.ts';

/** A JSON value. Integers beyond 2^53 are `bigint`s, which `jsonText` can write. */
export type Json = string | number | bigint | boolean | null | readonly Json[] | { readonly [key: string]: Json };

export type JsonObject = Readonly<Record<string, Json>>;

/**
 * Converts a configuration for a request. Fields at their default are omitted, which every server version treats the
 * same. `unknown`, from `readConfig`, is restored to its original paths.
 */
export function writeConfig<F extends Shapes>(
  fields: F,
  config: ConfigOf<F>,
  unknown: readonly UnknownField[] = [],
): JsonObject {
  let written: Json = writeFields(fields, config);
  for (const { path, value } of unknown) written = restoreUnknown(written, path, value);
  return isObject(written) ? written : {};
}

function writeFields(fields: Shapes, config: Readonly<Record<string, unknown>>): JsonObject {
  const written: [string, Json][] = [];
  for (const [key, shape] of Object.entries(fields)) {
    const value = config[key];
    if ('always' in shape || !deepEqual(value, shape.default)) written.push([shape.wire, writeValue(shape, value)]);
  }
  return Object.fromEntries(written);
}

function writeValue(shape: Shape, value: unknown): Json {
  if (shape.kind === 'part') return isRecord(value) ? writeFields(shape.fields, value) : null;
  if (shape.kind === 'parts')
    return list(value).map((item) => (isRecord(item) ? writeFields(shape.fields, item) : null));
  if (shape.kind === 'entries') return isRecord(value) ? Object.fromEntries(userMetadata(value)) : null;
  const limited = shape.kind === 'limit' || shape.kind === 'byteLimit';
  return limited && value === 'unlimited' ? -1 : plain(value);
}

function userMetadata(entries: Readonly<Record<string, unknown>>): readonly (readonly [string, Json])[] {
  return Object.entries(entries).flatMap(([key, value]) =>
    isServerMetadata(key) ? [] : [[key, plain(value)] as const],
  );
}

/** Converts a value to JSON; `null` for anything that JSON cannot represent. */
export function plain(value: unknown): Json {
  if (Array.isArray(value)) return list(value).map(plain);
  if (isRecord(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, plain(item)]));
  if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'bigint') return value;
  return typeof value === 'number' && Number.isFinite(value) ? value : null;
}

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Restores a value only if its parent still exists: removing a mirror also removes its unknown fields. */
function restoreUnknown(json: Json, path: JsonPath, value: unknown): Json {
  const [step, ...rest] = path;
  if (step === undefined) return merged(plain(value), json);
  if (typeof step === 'number') {
    return isList(json) ? json.map((item, index) => (index === step ? restoreUnknown(item, rest, value) : item)) : json;
  }
  if (!isObject(json) || (rest.length > 0 && json[step] === undefined)) return json;
  return { ...json, [step]: restoreUnknown(json[step] ?? null, rest, value) };
}

/** Known fields of a part override the preserved original. */
function merged(kept: Json, known: Json): Json {
  return isObject(kept) && isObject(known) ? { ...kept, ...known } : kept;
}

/** A type guard that distinguishes arrays from objects. */
export function isList(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}

export function isObject(json: Json): json is JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

import { invariant } from '#lib/invariant.ts';
import { isRecord } from '#lib/is-record.ts';
import type { ConfigOf, Shape, Shapes } from './field.ts';

/** Every field at its default: how a server interprets `{}`. */
export function defaults<F extends Shapes>(fields: F): ConfigOf<F> {
  const config: unknown = Object.fromEntries(Object.entries(fields).map(([key, shape]) => [key, shape.default]));
  assertConfig(fields, config);
  return config;
}

/** Throws unless `value` matches the field catalogue. For configurations that our own code builds. */
export function assertConfig<F extends Shapes>(fields: F, value: unknown): asserts value is ConfigOf<F> {
  invariant(isConfig(fields, value), 'a configuration does not fit its catalogue');
}

/** Whether the value has every field of the catalogue, with the right type. Does not validate the values. */
export function isConfig<F extends Shapes>(fields: F, value: unknown): value is ConfigOf<F> {
  if (!isRecord(value)) return false;
  const known = Object.entries<Shape>(fields);
  return known.length === Object.keys(value).length && known.every(([key, shape]) => matchesShape(shape, value[key]));
}

function matchesShape(shape: Shape, value: unknown): boolean {
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
      return typeof value === 'string';
    case 'subjects':
    case 'texts':
      return Array.isArray(value) && value.every((item) => typeof item === 'string');
    case 'count':
    case 'duration':
      return isInteger(value);
    case 'durations':
      return Array.isArray(value) && value.every(isInteger);
    case 'limit':
    case 'byteLimit':
      return value === 'unlimited' || isInteger(value);
    case 'time':
      return value === null || typeof value === 'string';
    case 'flag':
      return typeof value === 'boolean';
    case 'entries':
      return isRecord(value) && Object.values(value).every((item) => typeof item === 'string');
    case 'choice':
      return typeof value === 'string' && Object.hasOwn(shape.options, value);
    case 'part':
      return value === null || isConfig(shape.fields, value);
    case 'parts':
      return Array.isArray(value) && value.every((item) => isConfig(shape.fields, item));
  }
}

/** A safe integer or a `bigint`. */
export function isInteger(value: unknown): value is number | bigint {
  return typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value));
}

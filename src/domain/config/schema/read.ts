import { isRecord } from '#lib/is-record.ts';
import { count, type Count, type Limit } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { assertConfig, defaults } from './config.ts';
import type { ConfigOf, Shape, Shapes } from './field.ts';
import { isServerMetadata } from './server-metadata.ts';

/** A path into JSON, by wire names. */
export type JsonPath = readonly (string | number)[];

/**
 * A field that Conclave does not know, for example from a newer server. Preserved, because an update that omits it
 * would reset it.
 */
export interface UnknownField {
  readonly path: JsonPath;
  readonly value: unknown;
}

/** A known field with an invalid value. It is treated as omitted. */
export interface InvalidField {
  readonly path: JsonPath;
  readonly why: 'notText' | 'notInteger' | 'notFlag' | 'notList' | 'notObject' | 'notTime' | 'unknownWord';
}

/** The parse result. Sending `config` alone would lose the fields in `unknown`. */
export interface ParsedConfig<Config> {
  readonly config: Config;
  readonly unknown: readonly UnknownField[];
  readonly misread: readonly InvalidField[];
}

/** Parses a configuration from a server or a file. Absent, `null` and Go's zero value are equivalent. */
export function readConfig<F extends Shapes>(fields: F, json: unknown): ParsedConfig<ConfigOf<F>> {
  const reader = new ConfigReader();
  const config: unknown = reader.object(fields, json, []);
  assertConfig(fields, config);
  return { config, unknown: reader.unknown, misread: reader.misread };
}

class ConfigReader {
  readonly unknown: UnknownField[] = [];
  readonly misread: InvalidField[] = [];

  object(fields: Shapes, json: unknown, path: JsonPath): Readonly<Record<string, unknown>> {
    const from = isRecord(json) ? json : {};
    if (!isRecord(json)) this.misread.push({ path, why: 'notObject' });
    const known = new Set(Object.values(fields).map(({ wire }) => wire));
    for (const [key, value] of Object.entries(from))
      if (!known.has(key)) this.unknown.push({ path: [...path, key], value });
    return Object.fromEntries(
      Object.entries(fields).map(([key, shape]) => [key, this.#field(shape, from[shape.wire], [...path, shape.wire])]),
    );
  }

  #field(shape: Shape, value: unknown, path: JsonPath): unknown {
    if (value === undefined || value === null) return shape.default;
    switch (shape.kind) {
      case 'name':
      case 'text':
      case 'subject':
        return typeof value === 'string' ? value : this.#refuse(shape, path, 'notText');
      case 'subjects':
      case 'texts':
        return this.#list(value, path, (item, at) => (typeof item === 'string' ? item : this.#skip(at, 'notText')));
      case 'count':
      case 'duration':
        return this.#integer(value) ?? this.#refuse(shape, path, 'notInteger');
      case 'durations':
        return this.#list(value, path, (item, at) => this.#integer(item) ?? this.#skip(at, 'notInteger'));
      case 'limit':
      case 'byteLimit':
        return this.#limit(value, shape.default) ?? this.#refuse(shape, path, 'notInteger');
      case 'time':
        return isTime(value) ? (value.startsWith('0001-') ? null : value) : this.#refuse(shape, path, 'notTime');
      case 'flag':
        return typeof value === 'boolean' ? value : this.#refuse(shape, path, 'notFlag');
      case 'entries':
        return isRecord(value) ? this.#entries(value, path) : this.#refuse(shape, path, 'notObject');
      case 'choice':
        if (value === '') return shape.default;
        return typeof value === 'string' && Object.hasOwn(shape.options, value)
          ? value
          : this.#refuse(shape, path, 'unknownWord');
      case 'part':
        return isRecord(value) ? this.#part(shape, value, path) : this.#refuse(shape, path, 'notObject');
      case 'parts':
        return this.#list(value, path, (item, at) => this.object(shape.fields, item, at));
    }
  }

  /** An empty placement or set of consumer limits equals none; an empty mirror does not, and is rejected. */
  #part(shape: Extract<Shape, { kind: 'part' }>, value: Readonly<Record<string, unknown>>, path: JsonPath): unknown {
    const before = this.unknown.length;
    const read = this.object(shape.fields, value, path);
    const vanishes = shape.part === 'placement' || shape.part === 'consumerLimits';
    if (!vanishes || !deepEqual(read, defaults(shape.fields))) return read;
    // The part has only unknown fields. Preserve it whole, since there is no parsed part to restore them into.
    if (this.unknown.length > before) this.unknown.splice(before, Infinity, { path, value });
    return null;
  }

  #entries(value: Readonly<Record<string, unknown>>, path: JsonPath): Readonly<Record<string, string>> {
    const read: [string, string][] = [];
    for (const [key, item] of Object.entries(value)) {
      if (isServerMetadata(key)) continue;
      if (typeof item === 'string') read.push([key, item]);
      else this.#skip([...path, key], 'notText');
    }
    return Object.fromEntries(read);
  }

  #list(value: unknown, path: JsonPath, read: (item: unknown, at: JsonPath) => unknown): readonly unknown[] {
    if (!Array.isArray(value)) {
      this.misread.push({ path, why: 'notList' });
      return [];
    }
    return value.map((item, index) => read(item, [...path, index])).filter((item) => item !== undefined);
  }

  #integer(value: unknown): Count | undefined {
    if (typeof value === 'bigint') return count(value);
    // A plain parser has already rounded values beyond 2^53; powers of ten, as in durations, survive that. Also
    // normalises -0.
    return typeof value === 'number' && Number.isInteger(value) ? count(BigInt(value)) : undefined;
  }

  /** Zero means omitted. Values below -1 are kept so that validation can report them. */
  #limit(value: unknown, fallback: Limit): Limit | undefined {
    const read = this.#integer(value);
    if (read === undefined) return undefined;
    return read === 0 ? fallback : read === -1 ? 'unlimited' : read;
  }

  #refuse(shape: Shape, path: JsonPath, why: InvalidField['why']): unknown {
    this.misread.push({ path, why });
    return shape.default;
  }

  #skip(path: JsonPath, why: InvalidField['why']): undefined {
    this.misread.push({ path, why });
    return undefined;
  }
}

const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/;

/** RFC 3339 with at most nanosecond precision and a valid date and hour. */
export function isTime(value: unknown): value is string {
  if (typeof value !== 'string' || !rfc3339.test(value) || Number.isNaN(Date.parse(value))) return false;
  // `Date` rolls 30 February over into March and 24:00 into the next day; servers reject both.
  const local = value.slice(0, 'yyyy-mm-ddThh:mm:ss'.length);
  return new Date(`${local}Z`).toISOString().startsWith(local);
}

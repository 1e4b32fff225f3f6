import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { canonicalTime } from './canonical-time.ts';
import type { ChangeMark } from './diff.ts';
import type { ConfigOf, Shape, Shapes } from './field.ts';
import { jsonText, parseJsonText } from './json-text.ts';
import type { ValidationProblem } from './problem.ts';
import type { InvalidField, ParsedConfig, UnknownField } from './read.ts';
import { isObject, writeConfig, type Json, type JsonObject } from './write.ts';

/**
 * A configuration as JSON with exact integers: `jsonText(streamRequest(config, unknown))`. Text, so that it can be
 * compared and logged verbatim. Unknown fields are preserved; server-managed metadata is never sent.
 */
export type ConfigText = string;

/** A changed field, by wire name. Values are JSON; `null`: omitted. */
export interface ConfigChange {
  readonly field: string;
  readonly before: string | null;
  readonly after: string | null;
  /** The change cannot be undone. */
  readonly isFinal: boolean;
}

/**
 * Something that a server would reject: a rule code from `stream-config` or `consumer-config`, and the field's wire
 * name.
 */
export interface ConfigProblem {
  readonly rule: string;
  readonly field: string;
}

/** A requested configuration compared with the current one. */
export interface ConfigComparison {
  /** The current configuration as text in canonical order; `null` if the asset does not exist. */
  readonly present: ConfigText | null;
  /** The reported creation time, which distinguishes assets with the same name. */
  readonly created: string;
  /** The full configuration to send; `null` if the requested one is invalid. */
  readonly body: ConfigText | null;
  readonly cli: string;
  readonly name: string;
  /** The requested replica count, and the current one (0 if the asset does not exist). */
  readonly replicas: number;
  readonly replicasNow: number;
  /** From the current configuration to the effective requested one. */
  readonly changes: readonly ConfigChange[];
  /** The fields whose current value differs from the request, by wire name. */
  readonly differing: readonly string[];
  readonly problems: readonly ConfigProblem[];
  /** The request seals a stream that is not sealed yet. */
  readonly seals: boolean;
  /** Replicas are added or removed, because their count or placement changes. */
  readonly moves: boolean;
  /** Servers that could take a replica. */
  readonly candidates: readonly ServerName[];
}

/*
 * Compares a requested configuration with the current one: what differs, and whether the configuration reported
 * afterwards matches the request. Fields use their wire names, as in requests and errors.
 */

/** The result when the requested configuration cannot be read. */
export const emptyComparison: ConfigComparison = {
  present: null,
  created: '',
  body: null,
  cli: '',
  name: '',
  replicas: 0,
  replicasNow: 0,
  changes: [],
  differing: [],
  problems: [],
  candidates: [],
  seals: false,
  moves: false,
};

/** Parses the requested configuration, and lists problems if it is invalid. */
export function readRequestedConfig<Config>(
  text: string,
  read: (json: unknown) => ParsedConfig<Config>,
): { readonly reading: ParsedConfig<Config> | null; readonly problems: readonly ConfigProblem[] } {
  const parsed = parseJsonText(text);
  if (!parsed.ok) return { reading: null, problems: [{ rule: parsed.error, field: '' }] };
  const reading = read(parsed.value);
  return { reading, problems: misreadProblems(reading.misread) };
}

/** Problems for fields with the wrong type, or with an enum value from a newer server. */
export function misreadProblems(misread: readonly InvalidField[]): readonly ConfigProblem[] {
  return misread.map(({ path, why }) => ({ rule: why, field: path.join('.') }));
}

/**
 * Combines the requested and current unknown fields, since an update that omits one resets it. Skips those inside list
 * items: only the caller knows where an item moved.
 */
export function mergeUnknownFields(
  requested: readonly UnknownField[],
  present: readonly UnknownField[],
): readonly UnknownField[] {
  const given = new Set(requested.map(pathText));
  const isInItem = ({ path }: UnknownField) => path.some((step) => typeof step === 'number');
  return [...requested, ...present.filter((one) => !given.has(pathText(one)) && !isInItem(one))];
}

/** Lists the differences: catalogue fields in order, then unknown fields. `markOf` identifies irreversible changes. */
export function configChanges<F extends Shapes>(
  fields: F,
  before: ParsedConfig<ConfigOf<F>>,
  after: Pick<ParsedConfig<ConfigOf<F>>, 'config' | 'unknown'>,
  markOf: (field: keyof F & string) => ChangeMark,
): readonly ConfigChange[] {
  const written = { before: writeConfig(fields, before.config), after: writeConfig(fields, after.config) };
  const known = differingKeys(fields, before.config, after.config).map((key): ConfigChange => {
    const wire = fields[key]?.wire ?? key;
    return {
      field: wire,
      before: valueText(written.before, wire),
      after: valueText(written.after, wire),
      isFinal: markOf(key).kind === 'cannotUndo',
    };
  });
  const previousUnknown = new Map(before.unknown.map((one) => [pathText(one), one.value]));
  const unknown = after.unknown
    .filter((one) => !deepEqual(previousUnknown.get(pathText(one)), one.value))
    .map((one): ConfigChange => {
      const old = previousUnknown.get(pathText(one));
      const text = (value: unknown) => (value === undefined ? null : oneLine(plain(value)));
      return { field: pathText(one), before: text(old), after: text(one.value), isFinal: false };
    });
  return [...known, ...unknown];
}

/**
 * Fields whose reported value differs from the requested one. `lenient`: fields that depend on data that was not read.
 */
export function differingFields<F extends Shapes>(
  fields: F,
  expected: Pick<ParsedConfig<ConfigOf<F>>, 'config' | 'unknown'>,
  reported: ParsedConfig<ConfigOf<F>>,
  lenient: readonly (keyof F & string)[],
): readonly string[] {
  const known = differingKeys(fields, expected.config, reported.config)
    .filter((key) => !lenient.includes(key))
    .map((key) => fields[key]?.wire ?? key);
  const reportedUnknown = new Map(reported.unknown.map((one) => [pathText(one), one.value]));
  const unknown = expected.unknown
    .filter((one) => !deepEqual(reportedUnknown.get(pathText(one)), one.value))
    .map(pathText);
  return [...known, ...unknown];
}

/** The problems that a server would reject, each with its field's wire name. */
export function blockingProblems(
  fields: Shapes,
  problems: readonly ValidationProblem<string, string>[],
): readonly ConfigProblem[] {
  return problems
    .filter(({ severity }) => severity === 'error')
    .map(({ rule, fields: [first] }) => ({ rule, field: wirePath(fields, first.split('.')) }));
}

function wirePath(fields: Shapes, [step = '', ...rest]: readonly string[]): string {
  const shape = fields[step];
  if (shape === undefined) return [step, ...rest].join('.');
  if (rest.length === 0) return shape.wire;
  if (shape.kind === 'part') return `${shape.wire}.${wirePath(shape.fields, rest)}`;
  const [index = '', ...inner] = rest;
  if (shape.kind !== 'parts' || inner.length === 0) return [shape.wire, ...rest].join('.');
  return `${shape.wire}.${index}.${wirePath(shape.fields, inner)}`;
}

function differingKeys<F extends Shapes>(fields: F, a: ConfigOf<F>, b: ConfigOf<F>): readonly (keyof F & string)[] {
  const keys: readonly (keyof F & string)[] = Object.keys(fields);
  return keys.filter((key) => {
    const shape = fields[key];
    return shape !== undefined && !deepEqual(canonical(shape, a[key]), canonical(shape, b[key]));
  });
}

/** Servers reformat timestamps. */
function canonical(shape: Shape, value: unknown): unknown {
  if (shape.kind === 'time') return typeof value === 'string' ? canonicalTime(value) : value;
  if (shape.kind === 'part') return canonicalPart(shape.fields, value);
  const isList = shape.kind === 'parts' && Array.isArray(value);
  return isList ? value.map((one) => canonicalPart(shape.fields, one)) : value;
}

function canonicalPart(fields: Shapes, value: unknown): unknown {
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(fields).map(([key, shape]) => [key, canonical(shape, value[key])]));
}

function valueText(written: JsonObject, wire: string): string | null {
  const value = written[wire];
  return value === undefined ? null : oneLine(value);
}

/** Removes only layout line breaks; those in strings are escaped. */
function oneLine(json: Json): string {
  return jsonText(json).replace(/\n\s*/g, '');
}

/** Converts an unknown value to JSON by wrapping it in an object. */
function plain(value: unknown): Json {
  const wrapper = writeConfig({}, {}, [{ path: ['value'], value }]);
  return isObject(wrapper) ? (wrapper['value'] ?? null) : null;
}

function pathText({ path }: UnknownField): string {
  return path.join('.');
}

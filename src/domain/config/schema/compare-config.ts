import { isRecord } from '../../../lib/is-record';
import type { Count } from '../../base/count';
import { deepEqual } from '../../base/equality';
import type { ServerName } from '../../base/ids';
import { canonicalTime } from './canonical-time';
import type { ChangeMark } from './diff';
import type { ConfigOf, Shape, Shapes } from './field';
import { jsonText, parseJsonText } from './json-text';
import type { ValidationProblem } from './problem';
import type { InvalidField, ParsedConfig, UnknownField } from './read';
import { isObject, writeConfig, type Json, type JsonObject } from './write';

/**
 * A configuration as JSON, integers exact: `jsonText(streamRequest(config, unknown))`. Text, so that it can be compared and
 * written down as it is. Fields that this console does not know are kept; metadata that servers write themselves is never sent.
 */
export type ConfigText = string;

/** One field that differs, in the servers' names; values as JSON, `null`: left out. */
export interface ConfigChange {
  readonly field: string;
  readonly before: string | null;
  readonly after: string | null;
  /** It cannot be taken back later. */
  readonly isFinal: boolean;
}

/** What a server would refuse: the code of a rule of `stream-config` or `consumer-config`, and the field to blame in the server's name. */
export interface ConfigProblem {
  readonly rule: string;
  readonly field: string;
}

/** A configuration that is asked for, held against the one that is there. */
export interface ConfigComparison {
  /** The one that is there, as text in one order; `null`: nothing of that name. */
  readonly present: ConfigText | null;
  /** When it was made, as told: another one of the same name is another one. */
  readonly created: string;
  /** What is sent: the whole configuration; `null`: what is asked for is none. */
  readonly body: ConfigText | null;
  readonly cli: string;
  readonly name: string;
  /** Copies that are asked for, and (0: not there) that are configured now. */
  readonly replicas: number;
  readonly replicasNow: number;
  /** From what is there to what a server makes of what is asked for. */
  readonly changes: readonly ConfigChange[];
  /** Fields in which what is there is not as asked for, by the servers' names. */
  readonly differing: readonly string[];
  readonly problems: readonly ConfigProblem[];
  /** It is asked to be sealed, and is not. */
  readonly seals: boolean;
  /** Copies are made or dropped: another number of them, or another placement. */
  readonly moves: boolean;
  /** Messages that a tighter limit deletes; `null`: some, or not known how many. */
  readonly messages: Count | null;
  /** Servers that could take a copy. */
  readonly candidates: readonly ServerName[];
}

/*
 * A configuration that is asked for, held against the one that is there: what differs, and whether what was told
 * afterwards is what was asked for. Fields go by the servers' names, as they stand in requests and refusals.
 */

/** Of what is asked for nothing can be said. */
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
  messages: 0,
};

/** Reads what is asked for; problems where it is no configuration. */
export function readRequestedConfig<Config>(
  text: string,
  read: (json: unknown) => ParsedConfig<Config>,
): { readonly reading: ParsedConfig<Config> | null; readonly problems: readonly ConfigProblem[] } {
  const parsed = parseJsonText(text);
  if (!parsed.ok) return { reading: null, problems: [{ rule: parsed.error, field: '' }] };
  const reading = read(parsed.value);
  return { reading, problems: misreadProblems(reading.misread) };
}

/** What holds something else than it should, or a word of a newer server. */
export function misreadProblems(misread: readonly InvalidField[]): readonly ConfigProblem[] {
  return misread.map(({ path, why }) => ({ rule: why, field: path.join('.') }));
}

/**
 * The unknown fields that are asked for, and those that are there: an update that left one out would reset it. Not those in
 * items of lists: only who asks knows where an item went.
 */
export function mergeUnknownFields(
  requested: readonly UnknownField[],
  present: readonly UnknownField[],
): readonly UnknownField[] {
  const given = new Set(requested.map(pathText));
  const isInItem = ({ path }: UnknownField) => path.some((step) => typeof step === 'number');
  return [...requested, ...present.filter((one) => !given.has(pathText(one)) && !isInItem(one))];
}

/** What differs, in the catalogue's order and then what is not in it. `final`: the fields whose change is. */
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

/** Fields in which what is told is not what was asked for. `lenient`: those that depend on what was not read. */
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

/** What a server would refuse, each with its field in the servers' names. */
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

/** Servers write a moment in their own way. */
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

/** Line breaks within texts are escaped: those of the layout alone go. */
function oneLine(json: Json): string {
  return jsonText(json).replace(/\n\s*/g, '');
}

/** An unknown value as JSON, by way of an object that holds it. */
function plain(value: unknown): Json {
  const wrapper = writeConfig({}, {}, [{ path: ['value'], value }]);
  return isObject(wrapper) ? (wrapper['value'] ?? null) : null;
}

function pathText({ path }: UnknownField): string {
  return path.join('.');
}

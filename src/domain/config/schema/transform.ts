import { isKnownToLack, type Version } from '#domain/base/version.ts';

/*
 * Validates subject transforms as nats-server does (2.15: `subject_transform.go`, `ValidateMapping`,
 * `NewSubjectTransform`).
 */

/** Why a transform is invalid; `token` is the offending part of the destination. */
export type TransformFault =
  | { readonly kind: 'badDestination' | 'unknownFunction' | 'badArguments' | 'noSuchWildcard'; readonly token: string }
  /** Only one of source and destination ends in `>`, or the destination contains a wildcard. */
  | { readonly kind: 'wildcardsDiffer'; readonly token: string };

const callPattern = /^\{\{[\t\n\f\r ]*([A-Za-z]+)[\t\n\f\r ]*\(([^\n]*)\)[\t\n\f\r ]*\}\}$/;
/**
 * Only the first letter of each word may be upper case.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/subject_transform.go#L30
 */
const functionNamePattern =
  /^(?:[pP]artition|[wW]ildcard|[rR]andom|[lL]eft|[rR]ight|[sS]plit|(?:[sS]plit|[sS]lice)[fF]rom(?:[lL]eft|[rR]ight))$/;
const isCall = (token: string) => token.length > 4 && token.startsWith('{{') && token.endsWith('}}');

/**
 * The argument count of each function: a source wildcard index, then a number (a string for `split`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/subject_transform.go#L237
 */
const functions: Readonly<Record<string, { readonly arguments: number; readonly text?: true }>> = {
  wildcard: { arguments: 1 },
  splitfromleft: { arguments: 2 },
  splitfromright: { arguments: 2 },
  slicefromleft: { arguments: 2 },
  slicefromright: { arguments: 2 },
  split: { arguments: 2, text: true },
  random: { arguments: 1 },
  left: { arguments: 2 },
  right: { arguments: 2 },
};

/** Rejected in mappings before 2.15, although the transform itself supports them. */
const newerFunctions = new Set(['left', 'right']);

/**
 * Validates the mapping of a stream, mirror or source; `null` if valid. An empty destination leaves subjects unchanged.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/sublist.go#L1271
 */
export function mappingFault(source: string, destination: string, version: Version | null): TransformFault | null {
  if (destination === '') return null;
  for (const token of destination.split('.')) {
    const name = isCall(token) ? nameOf(token) : undefined;
    if (name === null || (name !== undefined && newerFunctions.has(name) && isKnownToLack(version, 'leftAndRight')))
      return { kind: 'unknownFunction', token };
    if (name === undefined && /[\t\n\f\r ]/.test(token)) return { kind: 'badDestination', token };
  }
  return transformFault(source, destination);
}

/**
 * Validates a bare transform, as used by republish.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/subject_transform.go#L81
 */
export function transformFault(source: string, destination: string): TransformFault | null {
  if (destination === '') return null;
  const from = source === '' ? '>' : source;
  const sources = from.split('.');
  const targets = destination.split('.');
  if (!hasGoodTokens(sources) || !hasGoodTokens(targets)) return { kind: 'badDestination', token: destination };
  if (targets.includes('*') || sources.includes('>') !== targets.includes('>'))
    return { kind: 'wildcardsDiffer', token: destination };
  const wildcards = sources.filter((token) => token === '*').length;
  const plainSource = wildcards === 0 && !sources.includes('>');
  for (const token of targets) {
    const fault = tokenFault(token, wildcards, plainSource);
    if (fault) return fault;
  }
  return null;
}

/**
 * Like `subjectInfo`, which does not check for whitespace.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/subject_transform.go#L666
 */
function hasGoodTokens(tokens: readonly string[]): boolean {
  return tokens.every((token, index) => token !== '' && (token !== '>' || index === tokens.length - 1));
}

function nameOf(token: string): string | null {
  const name = callPattern.exec(token)?.[1] ?? '';
  return functionNamePattern.test(name) ? name.toLowerCase() : null;
}

/** The function that a token of a destination calls, in lower case; `null` for a literal token. */
export function callIn(token: string): { readonly name: string; readonly given: readonly string[] } | null {
  if (/^\$[+-]?\d+$/.test(token)) return { name: 'wildcard', given: [token.slice(1)] };
  const name = nameOf(token);
  return name === null ? null : { name, given: (callPattern.exec(token)?.[2] ?? '').split(/,\s*/) };
}

function tokenFault(token: string, wildcards: number, plainSource: boolean): TransformFault | null {
  const used = wildcardsUsed(token);
  if (used === 'unknownFunction' || used === 'badArguments') return { kind: used, token };
  if (used === null) return null;
  const chosenFreely = used.name === 'partition' || used.name === 'random';
  if (plainSource) return chosenFreely ? null : { kind: 'noSuchWildcard', token };
  return used.indexes.some((index) => index > wildcards) ? { kind: 'noSuchWildcard', token } : null;
}

interface WildcardUse {
  readonly name: string;
  readonly indexes: readonly number[];
}

/** Returns `null` for a literal token. */
function wildcardsUsed(token: string): WildcardUse | 'unknownFunction' | 'badArguments' | null {
  const call = callIn(token);
  if (call === null) return isCall(token) ? 'unknownFunction' : null;
  const { name, given } = call;
  if (!isCall(token)) return { name, indexes: given.map(Number) };
  if (name === 'partition') {
    const [partitions, ...indexes] = given.map(integer);
    if (partitions === undefined || partitions === null) return 'badArguments';
    return allNumbers(indexes) ? { name, indexes } : 'badArguments';
  }
  const wanted = functions[name];
  if (wanted === undefined || given.length !== wanted.arguments) return 'badArguments';
  const [first, second] = given;
  const index = integer(first ?? '');
  if (index === null) return 'badArguments';
  if (wanted.text) return /[ .]/.test(second ?? '') ? 'badArguments' : { name, indexes: [index] };
  if (second !== undefined && integer(second) === null) return 'badArguments';
  return { name, indexes: name === 'random' ? [] : [index] };
}

function allNumbers(values: readonly (number | null)[]): values is readonly number[] {
  return values.every((value) => value !== null);
}

/** Parses a 32-bit integer, ignoring surrounding spaces. */
function integer(text: string): number | null {
  const cut = text.replace(/^ +| +$/g, '');
  const value = Number(cut);
  return /^[+-]?\d+$/.test(cut) && Math.abs(value) <= 2_147_483_647 ? value : null;
}

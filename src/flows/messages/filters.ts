import { compare, type Count } from '#domain/base/count.ts';
import { isLiteral, isSubject, subjectsOverlap } from '#domain/base/subjects.ts';
import { soughtByNumbers, type FieldFault } from '#domain/messages/protobuf/numbered-search.ts';
import type { AccountTypes } from '#domain/messages/protobuf/read-protobuf.ts';
import { maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import { ok } from '#lib/result.ts';
import { unescaped } from '#lib/typed-text.ts';
import type { FieldFilter, TextFilter } from '#state/messages/search-terms.ts';
import { positionOf, type RangeSide } from './position.ts';

/** One condition on the messages that are listed. There is at most one of each kind. */
export type Filter = TextFilter | FieldFilter | { readonly kind: 'subject' | RangeSide; readonly text: string };

/** A field that its Protobuf type rules out. */
export interface RefusedField extends Pick<FieldFilter, 'text' | 'type'> {
  readonly kind: 'refused';
  readonly fault: FieldFault;
}

export interface FilterContext {
  /** Those that the stream listens on. */
  readonly subjects: readonly string[];
  /** The subject that is filtered for. Empty: none. */
  readonly subject: string;
  /** `several`: streams, so that a number is no sequence. */
  readonly held: { readonly firstSeq: Count; readonly lastSeq: Count } | 'several' | null;
  /** The end that a sequence or a date most likely means. */
  readonly start: RangeSide;
  readonly schemas: AccountTypes;
  readonly now: number;
}

/** Everything that a typed text can mean, likeliest first. */
export function filtersFor(typed: string, context: FilterContext): readonly (Filter | RefusedField)[] {
  const text = typed.trim();
  if (text === '') return [];
  const isShort = typed.length <= maxSearchTextLength;
  const texts = isShort ? [false, true].map((matchCase) => ({ kind: 'text', text, matchCase }) as const) : [];
  const guesses = [fieldsFor(isShort ? text : '', context), endsFor(text, context), subjectFor(text, context)];
  const where = (isLikely: boolean) => guesses.flatMap((guess) => (guess.isLikely === isLikely ? guess.filters : []));
  return [...where(true), ...texts, ...where(false)];
}

interface Guess {
  /** Likelier than a text to search for. */
  readonly isLikely: boolean;
  readonly filters: readonly (Filter | RefusedField)[];
}

const noGuess: Guess = { isLikely: false, filters: [] };

function subjectFor(typed: string, { subjects }: FilterContext): Guess {
  const text = unescaped(typed);
  if (!isSubject(text)) return noGuess;
  // A stream that begins its subject with a wildcard listens on any word.
  const isOwn = subjects.some((own) => !/^[*>]/.test(own) && subjectsOverlap(own, text));
  return { isLikely: isOwn || !isLiteral(text), filters: [{ kind: 'subject', text }] };
}

function endsFor(typed: string, { held, start, now }: FilterContext): Guess {
  const position = positionOf(typed, now);
  if (position === null || (position.kind === 'sequence' && held === 'several')) return noGuess;
  const isAge = position.kind === 'time' && position.isAge === true;
  const filters = (isAge || start === 'first' ? (['first', 'last'] as const) : (['last', 'first'] as const)).map(
    (kind) => {
      const end = positionOf(typed, now, kind);
      // With its zone, a date means the same to everyone who opens the address.
      return { kind, text: end?.kind === 'time' && !isAge ? new Date(end.time).toISOString() : typed };
    },
  );
  if (position.kind === 'time' || held === null || held === 'several') return { isLikely: true, filters };
  return { isLikely: compare(held.firstSeq, position.seq) <= 0 && compare(position.seq, held.lastSeq) <= 0, filters };
}

function fieldsFor(text: string, { schemas: { rules, types }, subject, subjects }: FilterContext): Guess {
  const [, typedPath, typedValue = ''] = /^([^=]*[^\s=])\s*==?\s*(.*)$/s.exec(text) ?? [];
  if (typedPath === undefined) return noGuess;
  const [path, value] = [pathOf(typedPath), withoutQuotes(typedValue)];
  const as = (type: string | null): FieldFilter | RefusedField => {
    const json = ok({ kind: 'json', path, value } as const);
    const sought =
      type === null
        ? json
        : type === '' || types === null
          ? soughtByNumbers(path, value)
          : types.sought(type, path, value);
    return sought.ok
      ? { kind: 'field', text, path, value, type, sought: sought.value }
      : { kind: 'refused', text, type, fault: sought.error };
  };
  const listed = subject === '' ? subjects : [subject];
  const ruled = new Set(
    rules.flatMap(({ by, match, type }) =>
      by === 'subject' && listed.some((one) => subjectsOverlap(one, match)) ? [type] : [],
    ),
  );
  const byTypes = (types?.names ?? []).map(as);
  const ofRules = byTypes.filter(({ type }) => ruled.has(type ?? ''));
  const fitting = (filters: typeof byTypes) => filters.filter(({ kind }) => kind === 'field');
  const filters = [
    ...fitting([as('')]),
    ...(fitting(ofRules).length > 0 || as('').kind === 'field' ? fitting(ofRules) : ofRules),
    as(null),
    ...fitting(byTypes).filter((filter) => !ofRules.includes(filter)),
  ];
  // Base64 ends with such signs, and an address may have one in its query.
  return { isLikely: typedValue !== '' && !/[\s?/]/.test(typedPath), filters };
}

/** Takes the spellings of JavaScript, jq and JSONPath too: `$.items[0]["sku"]` is `items.0.sku`. */
function pathOf(typed: string): string {
  return withoutQuotes(typed)
    .replace(/\[\*?\]/g, '')
    .replace(/\[(\d+|"[^"]*"|'[^']*')\]/g, (_, name: string) => `.${withoutQuotes(name)}`)
    .replace(/^\$?\./, '');
}

function withoutQuotes(text: string): string {
  const [, , inner] = /^(["'])(.*)\1$/s.exec(text) ?? [];
  if (inner === undefined) return text;
  try {
    return String(JSON.parse(text));
  } catch {
    return inner;
  }
}

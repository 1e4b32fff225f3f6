import type { TypeRule } from '#domain/messages/protobuf/schemas.ts';
import { typeByRules } from '#domain/messages/protobuf/type-rules.ts';
import type { RangeArgs, SearchFindings, SearchStep, Sought } from '#domain/messages/reading/message-search.ts';
import type { MessageListItem } from '#domain/messages/reading/messages.ts';
import type { RunAccountQuery } from '#state/account/use-account-query.ts';
import type { SearchTerms } from '#state/messages/search-terms.ts';
import type { BodyMarks } from '#widgets/messages/marked.tsx';
import type { RangeTask } from './use-range-run.ts';

/** `undefined`: there is nothing to search for. */
export const soughtOf = ({ text, field }: SearchTerms): Sought | undefined => text ?? field?.sought;

export const termsKey = ({ text, field }: SearchTerms) => JSON.stringify([text, field?.text, field?.type]);

export const nothingFound: SearchFindings = { matches: [], misfits: 0, unopened: 0, hasField: false };

interface RangeSearch {
  readonly range: RangeArgs;
  readonly sought: Sought;
  readonly terms: SearchTerms;
  readonly rules: readonly TypeRule[];
  /** It ends with this many matches. */
  readonly wanted: number;
}

/** The search of one stream's range. */
export function searchTask(
  ask: RunAccountQuery,
  { range, sought, terms: { text, field }, rules, wanted }: RangeSearch,
): RangeTask<SearchStep, SearchFindings> {
  // The engine knows only field numbers, so it also finds them in messages that a rule gives another type.
  const isOfType = ({ subject, start }: MessageListItem) =>
    !field?.type || (typeByRules(rules, { subject, headers: start?.headers ?? [] }) ?? field.type) === field.type;
  const both = text && field && { field: field.sought };
  return {
    range,
    nothing: nothingFound,
    step: (from, { matches }, signal) =>
      ask('messageSearch', { ...range, from, sought, ...both, wanted: wanted - matches.length }, signal),
    merge: (found, step) => {
      const added = step.matches.filter(isOfType);
      return {
        matches: added.length === 0 ? found.matches : [...found.matches, ...added],
        misfits: found.misfits + step.misfits,
        unopened: found.unopened + step.unopened,
        hasField: found.hasField || step.hasField,
      };
    },
    isFull: ({ matches }) => matches.length >= wanted,
  };
}

export function marksOf({ text, field }: SearchTerms): BodyMarks {
  return {
    text: text ? new RegExp(`(${RegExp.escape(text.text)})`, text.matchCase ? 'u' : 'iu') : null,
    field: field ? { name: field.path.split('.').at(-1) ?? '', value: field.value } : null,
  };
}

import { useMemo, useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { soughtByNumbers, type FieldFault } from '#domain/messages/protobuf/numbered-search.ts';
import { typeByRules } from '#domain/messages/protobuf/type-rules.ts';
import { maxSearchTextLength, type Sought } from '#domain/messages/reading/message-search.ts';
import type { MessageListItem } from '#domain/messages/reading/messages.ts';
import { ok, type Result } from '#lib/result.ts';
import { useSchemas, type AccountSchemas } from '#state/messages/use-schemas.ts';

export interface SearchTerms {
  readonly sought: Sought;
  /** What was typed, for the title of the result. */
  readonly label: string;
  /** The engine knows only field numbers, so it also finds them in messages that a rule gives another type. */
  readonly isOtherType?: (match: MessageListItem) => boolean;
}

interface TypedTerms {
  readonly kind: Sought['kind'];
  /** The text, or the value of the field. */
  readonly text: string;
  readonly matchCase: boolean;
  readonly path: string;
  /** The Protobuf type. Empty: by field numbers. */
  readonly type: string;
}

export interface SearchDraft {
  readonly typed: TypedTerms;
  readonly change: (changed: Partial<TypedTerms>) => void;
  readonly schemas: AccountSchemas;
  /** `null`: they are not complete, or not valid. */
  readonly terms: SearchTerms | null;
  readonly fault: FieldFault | null;
}

/** What to search for. It is not in the address, which ends up in histories, logs and shared links. */
export function useSearchTerms(account: AccountId, filter: string): SearchDraft {
  const schemas = useSchemas(account);
  const [changes, setChanges] = useState<Partial<TypedTerms>>({});
  const typed = useMemo<TypedTerms>(
    () => ({ kind: 'text', text: '', matchCase: false, path: '', type: likelyType(schemas, filter), ...changes }),
    [schemas, filter, changes],
  );
  const resolved = useMemo(() => termsOf(typed, schemas), [typed, schemas]);
  return {
    typed,
    change: (changed) => setChanges((before) => ({ ...before, ...changed })),
    schemas,
    terms: resolved.ok ? resolved.value : null,
    fault: resolved.ok ? null : resolved.error,
  };
}

function likelyType({ rules, types }: AccountSchemas, filter: string): string {
  const ruled = filter === '' ? null : typeByRules(rules, { subject: filter, headers: [] });
  return ruled !== null && types?.names.includes(ruled) === true ? ruled : '';
}

function termsOf(typed: TypedTerms, { rules, types }: AccountSchemas): Result<SearchTerms | null, FieldFault> {
  const { kind, text, matchCase, type } = typed;
  const path = typed.path.trim();
  if (text.length > maxSearchTextLength) return ok(null);
  if (kind === 'text') return ok(text === '' ? null : { sought: { kind, text, matchCase }, label: text });
  if (path === '' || path.length > maxSearchTextLength) return ok(null);
  const label = `${path} = ${text}`;
  if (kind === 'json') return ok({ sought: { kind, path, value: text }, label });
  const sought = type === '' || types === null ? soughtByNumbers(path, text) : types.sought(type, path, text);
  const isOtherType = ({ subject, start }: MessageListItem) =>
    type !== '' && (typeByRules(rules, { subject, headers: start?.headers ?? [] }) ?? type) !== type;
  return sought.ok ? ok({ sought: sought.value, label, isOtherType }) : sought;
}

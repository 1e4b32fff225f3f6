import { createStore, useStore } from 'zustand';
import type { SoughtField } from '#domain/messages/bodies/find-field.ts';

export interface TextFilter {
  readonly kind: 'text';
  readonly text: string;
  readonly matchCase: boolean;
}

export interface FieldFilter {
  readonly kind: 'field';
  /** As it was typed. */
  readonly text: string;
  readonly path: string;
  readonly value: string;
  /** The Protobuf type. Empty: by field numbers. `null`: JSON. */
  readonly type: string | null;
  readonly sought: SoughtField;
}

/** A match has all of them. */
export interface SearchTerms {
  readonly text?: TextFilter | undefined;
  readonly field?: FieldFilter | undefined;
}

/** Those of the search over an account's streams. They are not in its address, which ends up in histories and links. */
const accountTerms = createStore<SearchTerms>(() => ({}));

export const useAccountTerms = (): SearchTerms => useStore(accountTerms);

/** Call before that search is opened. */
export function handOverTerms(terms: SearchTerms): void {
  accountTerms.setState(terms, true);
}

import { useCallback, useEffect, useState } from 'react';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { isRetryableFailure, transientRetryDelay } from '#state/account/use-account-query.ts';

export type PageLoadError = AccountQueryError | OpError;

/** The pages loaded so far. */
export interface Paged<Page> {
  readonly pages: readonly Page[];
  readonly failure: PageLoadError | null;
  readonly loading: boolean;
  /** Loads the page at the cursor. Does nothing while a page is loading. */
  readonly readFrom: (cursor: Cursor) => void;
}

/** Where a page starts; `null` for the beginning. */
type Cursor = number | bigint | null;

interface PagedState<Page> {
  readonly pages: readonly Page[];
  readonly failure: PageLoadError | null;
  /** The page being loaded; `null` if none. */
  readonly wanted: { readonly cursor: Cursor } | null;
}

/** Loads pages on demand. Each list needs its own `read` function and its own component instance. */
export function usePaged<Page>(
  read: (cursor: Cursor, signal: AbortSignal) => Promise<Result<Page, PageLoadError>>,
  first: Cursor,
): Paged<Page> {
  const [{ pages, failure, wanted }, setState] = useState<PagedState<Page>>({
    pages: [],
    failure: null,
    wanted: { cursor: first },
  });
  useEffect(() => {
    if (wanted === null) return;
    const abort = new AbortController();
    void read(wanted.cursor, abort.signal).then((answer) => {
      if (abort.signal.aborted) return;
      setState((before) => ({
        pages: answer.ok ? [...before.pages, answer.value] : before.pages,
        failure: answer.ok ? null : answer.error,
        wanted: null,
      }));
    });
    return () => abort.abort();
  }, [read, wanted]);
  // Retries transient failures, such as an account that is not reachable yet right after sign-in.
  const isTransientFailure = failure !== null && pages.length === 0 && isRetryableFailure(failure);
  useEffect(() => {
    if (!isTransientFailure || wanted !== null) return;
    const timer = setTimeout(
      () => setState((before) => ({ ...before, wanted: { cursor: first } })),
      transientRetryDelay,
    );
    return () => clearTimeout(timer);
  }, [isTransientFailure, wanted, first]);
  const readFrom = useCallback((cursor: Cursor) => {
    setState((before) => (before.wanted === null ? { ...before, wanted: { cursor } } : before));
  }, []);
  return { pages, failure, loading: wanted !== null, readFrom };
}

import { useCallback, useMemo } from 'react';
import type { SubjectRow, SubjectsRequest, SubjectsResult } from '#domain/messages/reading/subjects.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { usePaged, type PageLoadError } from './use-paged.ts';

const pageSize = 500;
export const maxSubjectRows = 10_000;

export interface SubjectsListing {
  readonly rows: readonly SubjectRow[];
  /** The last page loaded; `null` if none yet. */
  readonly last: SubjectsResult | null;
  readonly failure: PageLoadError | null;
  readonly loading: boolean;
  readonly more: () => void;
}

export type SubjectsQuery = Omit<SubjectsRequest, 'offset' | 'limit'>;

/**
 * Loads rows page by page; the full list stays in the engine. To change the query, remount the component with a new
 * `key`.
 */
export function useSubjects({
  stream,
  filter,
  under,
  search,
  sort,
  notBefore,
  wanted,
}: SubjectsQuery): SubjectsListing {
  const ask = useRunAccountQuery();
  const read = useCallback(
    (offset: number | bigint | null, signal: AbortSignal) => {
      const page = { offset: Number(offset), limit: pageSize };
      return ask('subjects', { stream, filter, under, search, sort, notBefore, wanted, ...page }, signal);
    },
    [ask, stream, filter, under, search, sort, notBefore, wanted],
  );
  const { pages, failure, loading, readFrom } = usePaged<SubjectsResult>(read, 0);
  const rows = useMemo(() => pages.flatMap((page) => page.rows), [pages]);
  const last = pages.at(-1) ?? null;
  const isAll = last !== null && (rows.length >= last.count || rows.length >= maxSubjectRows);
  const more = useCallback(() => {
    if (!isAll) readFrom(rows.length);
  }, [isAll, rows.length, readFrom]);
  return { rows, last, failure, loading, more };
}

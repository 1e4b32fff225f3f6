import { useCallback, useMemo } from 'react';
import type { MessagePage, Order, SequenceRange } from '#domain/messages/reading/messages.ts';
import { compare, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { toMessageRows, type MessageListRow } from './message-rows.ts';
import { usePaged, type PageLoadError } from './use-paged.ts';

/** Messages per page and per list. Beyond the maximum, a new list starts. */
const pageSize = 100;
export const maxListedMessages = 10_000;

interface ListQuery {
  readonly stream: StreamKey;
  readonly order: Order;
  readonly filter: string;
  /** `null`: the whole stream. */
  readonly range: SequenceRange | null;
}

interface MessageList {
  readonly rows: readonly MessageListRow[];
  readonly messages: number;
  /** The last page loaded; `null` if none yet. */
  readonly last: MessagePage | null;
  readonly failure: PageLoadError | null;
  readonly loading: boolean;
  readonly isAtEnd: boolean;
  /** Loads the next page or retries the failed one. */
  readonly more: () => void;
}

/** Loads messages page by page for one query. To change the query, remount the component with a new `key`. */
export function useMessagePages({ stream, order, filter, range }: ListQuery): MessageList {
  const from = (order === 'newest' ? range?.to : range?.from) ?? null;
  const ask = useRunAccountQuery();
  const read = useCallback(
    (start: Count | null, signal: AbortSignal) =>
      ask('messagePage', { stream, order, filter, from: start, limit: pageSize }, signal),
    [ask, stream, order, filter],
  );
  const { pages, failure, loading, readFrom } = usePaged<MessagePage>(read, from);
  const listed = useMemo(
    () => pages.flatMap((page) => page.messages).filter(({ seq }) => isWithin(range, seq)),
    [pages, range],
  );
  const rows = useMemo(() => toMessageRows(listed, order, filter === '' || filter === '>'), [listed, order, filter]);
  const messages = listed.length;
  const last = pages.at(-1) ?? null;
  const isAtEnd = last !== null && (last.ended === 'end' || !isWithin(range, last.next));
  const more = useCallback(() => {
    if (last === null) readFrom(from);
    else if (!isAtEnd && messages < maxListedMessages) readFrom(last.next);
  }, [last, isAtEnd, from, messages, readFrom]);
  return { rows, messages, last, failure, loading, isAtEnd, more };
}

function isWithin(range: SequenceRange | null, seq: Count): boolean {
  return range === null || (compare(range.from, seq) <= 0 && compare(seq, range.to) <= 0);
}

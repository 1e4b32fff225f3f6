import { useCallback, useMemo } from 'react';
import type { MessagePage, Order } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { toMessageRows, type MessageListRow } from './message-rows.ts';
import { usePaged, type PageLoadError } from './use-paged.ts';

/** Messages per page and per list. Beyond the maximum, a new list starts. */
const pageSize = 100;
export const maxListedMessages = 10_000;

export interface ListQuery {
  readonly stream: StreamKey;
  readonly order: Order;
  readonly filter: string;
  readonly from: Count | null;
}

export interface MessageList {
  readonly rows: readonly MessageListRow[];
  readonly messages: number;
  /** The last page loaded; `null` if none yet. */
  readonly last: MessagePage | null;
  readonly failure: PageLoadError | null;
  readonly loading: boolean;
  /** Loads the next page or retries the failed one. */
  readonly more: () => void;
}

/** Loads messages page by page for one query. To change the query, remount the component with a new `key`. */
export function useMessagePages({ stream, order, filter, from }: ListQuery): MessageList {
  const ask = useRunAccountQuery();
  const read = useCallback(
    (start: Count | null, signal: AbortSignal) =>
      ask('messagePage', { stream, order, filter, from: start, limit: pageSize }, signal),
    [ask, stream, order, filter],
  );
  const { pages, failure, loading, readFrom } = usePaged<MessagePage>(read, from);
  const rows = useMemo(() => {
    const messages = pages.flatMap((page) => page.messages);
    return toMessageRows(messages, order, filter === '' || filter === '>');
  }, [pages, order, filter]);
  const messages = pages.reduce((sum, page) => sum + page.messages.length, 0);
  const last = pages.at(-1) ?? null;
  const more = useCallback(() => {
    if (last === null) readFrom(from);
    else if (last.ended !== 'end' && messages < maxListedMessages) readFrom(last.next);
  }, [last, from, messages, readFrom]);
  return { rows, messages, last, failure, loading, more };
}

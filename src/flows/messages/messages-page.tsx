import { useCallback, useState } from 'react';
import type { MessagePage } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { usePageSearch } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { Button } from '#ui/button.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import { StreamGone, useIncarnation } from '#flows/stream-gone.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { MessagePanes, type MessagesPartProps } from './message-panes.tsx';
import type { MessageListRow } from './message-rows.ts';
import { messagesSearch, sequenceOf, type MessagesSearch } from './messages-search-params.ts';
import { MessagesToolbar } from './messages-toolbar.tsx';
import { RangePanel } from './range-panel.tsx';
import { SearchView } from './search-view.tsx';
import { maxListedMessages, useMessagePages, type ListQuery, type MessageList } from './use-message-pages.ts';
import { useTail } from './use-tail.ts';

/** Browses a stream's messages: a list from any position, and the selected message. */
export function MessagesPage({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const place = streamPlace(stream);
  const [search, set] = usePageSearch(messagesSearch);
  const incarnation = useIncarnation(stream);
  const start = useStart(stream, search);
  const isValidFilter = search.subject === '' || isSubject(search.subject);
  // Incremented to reload the list: on request, and after any change whatever its outcome.
  const [reloadCount, setReloadCount] = useState(0);
  const onChanged = useCallback(() => setReloadCount((before) => before + 1), []);
  const common = { stream, search, set, onChanged } as const;
  return (
    <>
      <StreamGone stream={stream} />
      <div className="flex flex-wrap items-end justify-between gap-2 *:first:min-w-0 *:first:grow *:first:basis-64">
        <MessagesToolbar search={search} set={set} onAgain={onChanged} />
        <CommandButton
          command={{
            kind: 'streamPurge',
            stream,
            filter: search.subject === '' || !isValidFilter ? null : search.subject,
            upToSequence: null,
            keep: null,
          }}
          name={place.name}
          onSent={onChanged}
        />
      </div>
      {!isValidFilter ? (
        <EmptyState title={t('messages:badSubject')}>{t('messages:badSubjectBody')}</EmptyState>
      ) : search.find === 'on' ? (
        <SearchView key={[stream, incarnation].join('\n')} {...common} />
      ) : search.live === 'on' ? (
        <Live key={[stream, search.subject, incarnation].join('\n')} {...common} />
      ) : start.kind === 'looking' ? (
        <TableSkeleton label={t('ui:loading')} lines={10} />
      ) : start.kind === 'failed' ? (
        <AccountQueryErrorNotice problem={start.problem} account={place.account} />
      ) : start.kind === 'none' ? (
        <EmptyState
          title={t('messages:noneSince')}
          action={<Button onClick={() => set({ time: '' })}>{t('messages:showNewest')}</Button>}
        />
      ) : (
        <Listed
          key={[stream, search.order, search.subject, String(start.seq), reloadCount, incarnation].join('\n')}
          {...common}
          query={{ stream, order: search.order, filter: search.subject, from: start.seq }}
        />
      )}
    </>
  );
}

/** Returns where the list starts: the sequence in the URL, or the sequence stored at the time in the URL. */
function useStart(stream: StreamKey, { seq, time }: MessagesSearch) {
  const ms = time === '' ? NaN : Date.parse(time);
  const enabled = !Number.isNaN(ms);
  const found = useAccountQuery('sequenceAt', { stream, time: serverMs(enabled ? ms : 0) }, { enabled, keep: false });
  if (!enabled) return { kind: 'at', seq: sequenceOf(seq) } as const;
  if (found === null) return { kind: 'looking' } as const;
  if (!found.ok) return { kind: 'failed', problem: found.error } as const;
  return found.value === null ? ({ kind: 'none' } as const) : ({ kind: 'at', seq: found.value } as const);
}

function Listed({ query, ...common }: MessagesPartProps & { readonly query: ListQuery }) {
  const { t } = useTranslation();
  const list = useMessagePages(query);
  const { account } = streamPlace(common.stream);
  if (list.last === null) {
    return list.failure === null ? (
      <TableSkeleton label={t('ui:loading')} lines={10} />
    ) : (
      <AccountQueryErrorNotice problem={list.failure} account={account} onRetry={list.more} />
    );
  }
  return (
    <Body
      {...common}
      rows={list.rows}
      last={list.last}
      onEnd={list.more}
      status={<ListStatus list={list} {...common} />}
      problem={
        list.failure !== null && (
          <AccountQueryErrorNotice problem={list.failure} account={account} onRetry={list.more} />
        )
      }
    />
  );
}

function ListStatus({ list, search, set }: Pick<MessagesPartProps, 'search' | 'set'> & { readonly list: MessageList }) {
  const { t } = useTranslation();
  const { last, messages, loading } = list;
  if (last === null) return null;
  const isFull = messages >= maxListedMessages;
  return (
    <>
      <span data-testid="listed">{t('messages:count', { count: messages })}</span>
      <span>
        {loading ? t('ui:loading') : isFull ? t('messages:ended.many') : describeListEnd(t, last, search.order)}
      </span>
      {!loading && (isFull || last.ended !== 'end') && (
        <Button size="small" onClick={isFull ? () => set({ seq: String(last.next), time: '' }) : list.more}>
          {t('messages:loadMore')}
        </Button>
      )}
    </>
  );
}

function describeListEnd(t: Translate, { ended, next }: MessagePage, order: MessagesSearch['order']): string {
  switch (ended) {
    case 'full':
      return '';
    case 'end':
      return t(order === 'newest' ? 'messages:ended.oldest' : 'messages:ended.newest');
    case 'bytes':
      return t('messages:ended.bytes');
    case 'requests':
      return t('messages:ended.requests', { seq: formatCount(next) });
  }
}

/** Shows new messages at the top, and holds them back while the user has scrolled down. */
function Live(common: MessagesPartProps) {
  const { t } = useTranslation();
  const tail = useTail(common.stream, common.search.subject, true);
  const [held, hold] = useState<readonly MessageListRow[] | null>(null);
  const onScroll = useCallback(
    (top: number) => hold((before) => (top < 32 ? null : (before ?? tail.rows))),
    [tail.rows],
  );
  const { account } = streamPlace(common.stream);
  const problem = tail.failure !== null && <AccountQueryErrorNotice problem={tail.failure} account={account} />;
  if (tail.last === null) return problem || <TableSkeleton label={t('ui:loading')} lines={10} />;
  const rows = held ?? tail.rows;
  const waiting = held === null ? 0 : newer(tail.rows, held);
  return (
    <Body
      {...common}
      rows={rows}
      last={tail.last}
      onScroll={onScroll}
      problem={problem}
      status={
        <>
          <span>{t(tail.failure === null ? 'messages:live.on' : 'messages:live.failing')}</span>
          {waiting > 0 && (
            <Button size="small" onClick={() => hold(null)}>
              {t('messages:live.waiting', { count: waiting })}
            </Button>
          )}
        </>
      }
    />
  );
}

function newer(rows: readonly MessageListRow[], held: readonly MessageListRow[]): number {
  const at = rows.findIndex(({ key }) => key === held[0]?.key);
  return at < 0 ? rows.length : at;
}

interface MessagesBodyProps extends MessagesPartProps {
  readonly rows: readonly MessageListRow[];
  readonly last: MessagePage;
  readonly onEnd?: () => void;
  readonly onScroll?: (top: number) => void;
  readonly status: React.ReactNode;
  readonly problem: React.ReactNode;
}

function Body({ last, status, problem, ...panes }: MessagesBodyProps) {
  const { t } = useTranslation();
  const { stream, rows, set } = panes;
  return (
    <>
      {problem}
      <RangePanel
        stream={stream}
        state={last.state}
        at={firstOf(rows)}
        onJump={(seq) => set({ seq: String(seq), time: '', live: '' })}
      />
      <MessagePanes {...panes} state={last.state}>
        <div className="type-small flex min-h-8 flex-wrap items-center gap-x-3 gap-y-1 pt-1 text-text-3">
          <p role="status" aria-label={t('messages:status')} className="flex flex-wrap items-center gap-x-3 gap-y-1">
            {status}
            <span>{t(`messages:from.${last.from}`)}</span>
          </p>
          <Age at={last.state.asOf} ago />
        </div>
      </MessagePanes>
    </>
  );
}

function firstOf(rows: readonly MessageListRow[]): Count | null {
  return rows.find((row) => row.kind === 'message')?.message.seq ?? null;
}

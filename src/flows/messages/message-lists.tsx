import { useCallback, useState, type ReactNode } from 'react';
import type { MessagePage, StreamFacts } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { subjectsOverlap } from '#domain/base/subjects.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { MessagePanes, type MessagesPartProps } from './message-panes.tsx';
import type { MessageListRow } from './message-rows.ts';
import type { RangeEnds } from './messages-search-params.ts';
import { RangePanel } from './range-panel.tsx';
import type { HeldRange } from './read-range.ts';
import { ListPane } from './split-view.tsx';
import { maxListedMessages, useMessagePages } from './use-message-pages.ts';
import type { PageLoadError } from './use-paged.ts';
import { useTail } from './use-tail.ts';

export interface MessageListProps extends MessagesPartProps {
  readonly setEnds: (change: Partial<RangeEnds>) => void;
}

interface UnloadedProps {
  readonly stream: StreamKey;
  readonly failure: PageLoadError | null;
  readonly onRetry?: () => void;
}

/** Stands in for a list that is loading, or says why it cannot be. */
export function Unloaded({ stream, failure, ...retry }: UnloadedProps) {
  const { t } = useTranslation();
  return (
    <ListPane>
      {failure === null ? (
        <TableSkeleton label={t('ui:loading')} lines={10} />
      ) : (
        <AccountQueryErrorNotice problem={failure} account={streamPlace(stream).account} {...retry} />
      )}
    </ListPane>
  );
}

/** Says why the subject and the range leave no message. */
export function NoMessages({
  stream,
  search,
  state,
}: Pick<MessagesPartProps, 'stream' | 'search'> & { readonly state: StreamFacts }) {
  const { t } = useTranslation();
  const subjects = useStream(stream)?.config?.subjects ?? [];
  if (state.messages === 0) {
    const body = state.mirrorOf === null ? t('messages:empty.body') : t('messages:empty.mirror');
    return <EmptyState title={t('messages:empty.title')}>{body}</EmptyState>;
  }
  const isForeign =
    search.subject !== '' && subjects.length > 0 && !subjects.some((own) => subjectsOverlap(own, search.subject));
  return (
    <EmptyState title={t(search.subject === '' ? 'messages:empty.range' : 'messages:empty.filtered')}>
      {isForeign
        ? t('messages:empty.subjects', { subjects: shorten(formatList(subjects.map(literal)), 200) })
        : t('messages:empty.hereBody', { first: formatCount(state.firstSeq), last: formatCount(state.lastSeq) })}
    </EmptyState>
  );
}

/** Lists a range page by page. `held` is `null` for the whole stream. */
export function ListedMessages({ held, ...common }: MessageListProps & { readonly held: HeldRange | null }) {
  if (held?.range !== null) return <Pages {...common} held={held} />;
  return (
    <MessagePanes {...common} rows={[]} state={held.state} empty={<NoMessages {...common} state={held.state} />} />
  );
}

function Pages({ held, ...common }: MessageListProps & { readonly held: HeldRange | null }) {
  const { t } = useTranslation();
  const { stream, search, setEnds } = common;
  const { order, subject: filter } = search;
  const list = useMessagePages({ stream, order, filter, range: held?.range ?? null });
  const { last, messages, loading, failure, isAtEnd, more } = list;
  if (last === null) return <Unloaded stream={stream} failure={failure} onRetry={more} />;
  const isFull = messages >= maxListedMessages;
  const goOn = () => setEnds({ [order === 'newest' ? 'last' : 'first']: String(last.next) });
  const searched = t('messages:searchedTo', { seq: formatCount(last.next) });
  return (
    <List
      {...common}
      rows={list.rows}
      last={last}
      onEnd={more}
      empty={isAtEnd ? <NoMessages {...common} state={last.state} /> : <EmptyState title={searched} />}
      problem={
        failure && <AccountQueryErrorNotice problem={failure} account={streamPlace(stream).account} onRetry={more} />
      }
    >
      <span data-testid="listed" className="type-strong text-text">
        {t('messages:count', { count: messages })}
      </span>
      {!isAtEnd && last.ended === 'requests' && messages > 0 && <span>{searched}</span>}
      {!isAtEnd && (
        <Button size="small" look="quiet" onClick={isFull ? goOn : more}>
          {t(loading ? 'ui:loading' : 'messages:loadMore')}
        </Button>
      )}
    </List>
  );
}

/** Shows new messages at the top, and holds them back while the user has scrolled down. */
export function LiveMessages(common: MessageListProps) {
  const { t } = useTranslation();
  const { stream } = common;
  const { rows, last, failure } = useTail(stream, common.search.subject, true);
  const [held, hold] = useState<readonly MessageListRow[] | null>(null);
  const onScroll = useCallback((top: number) => hold((before) => (top < 32 ? null : (before ?? rows))), [rows]);
  if (last === null) return <Unloaded stream={stream} failure={failure} />;
  const waiting = held === null ? 0 : newer(rows, held);
  return (
    <List
      {...common}
      rows={held ?? rows}
      last={last}
      onScroll={onScroll}
      empty={<EmptyState title={t('messages:live.none')} />}
      problem={failure && <AccountQueryErrorNotice problem={failure} account={streamPlace(stream).account} />}
    >
      <span>{t(failure === null ? 'messages:live.on' : 'messages:live.failing')}</span>
      {waiting > 0 && (
        <Button size="small" onClick={() => hold(null)}>
          {t('messages:live.waiting', { count: waiting })}
        </Button>
      )}
    </List>
  );
}

function newer(rows: readonly MessageListRow[], held: readonly MessageListRow[]): number {
  const at = rows.findIndex(({ key }) => key === held[0]?.key);
  return at < 0 ? rows.length : at;
}

interface ListProps extends MessageListProps {
  readonly rows: readonly MessageListRow[];
  readonly last: MessagePage;
  readonly onEnd?: () => void;
  readonly onScroll?: (top: number) => void;
  readonly empty: ReactNode;
  readonly problem: ReactNode;
  /** The status. */
  readonly children: ReactNode;
}

function List({ last, problem, setEnds, children, ...panes }: ListProps) {
  const { t } = useTranslation();
  const { stream, rows, search } = panes;
  const jump = (seq: Count) =>
    setEnds({ first: '', last: '', [search.order === 'newest' ? 'last' : 'first']: String(seq) });
  const at = rows.find((row) => row.kind === 'message')?.message.seq ?? null;
  return (
    <MessagePanes {...panes} state={last.state}>
      {problem}
      <div className="type-small flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1 text-text-3">
        <p role="status" aria-label={t('messages:status')} className="flex flex-wrap items-center gap-x-3 gap-y-1">
          {children}
        </p>
        {last.from === 'copies' && last.state.replicas > 1 && <span>{t('messages:fromReplica')}</span>}
        <Age at={last.state.asOf} ago />
        <RangePanel stream={stream} state={last.state} at={at} onJump={jump} />
      </div>
    </MessagePanes>
  );
}

import { RefreshCw } from 'lucide-react';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { handOverTerms, type SearchTerms } from '#state/messages/search-terms.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink, IconButton } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { StreamGone, useIncarnation } from '#flows/stream-gone.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { FilterBar } from './filter-bar.tsx';
import type { Filter } from './filters.ts';
import { ListedMessages, LiveMessages, Unloaded, type MessageListProps } from './message-lists.tsx';
import { MessagesMenu } from './messages-menu.tsx';
import { endsOf, messagesSearch, type RangeEnds } from './messages-search-params.ts';
import { positionOf } from './position.ts';
import { readRange, type HeldRange } from './read-range.ts';
import { SaveRun, type SaveRequest } from './save-run.tsx';
import { SearchRun } from './search-run.tsx';
import { termsKey } from './search-task.ts';
import { ListPane, SplitView } from './split-view.tsx';
import { usePaged, type PageLoadError } from './use-paged.ts';

/** Browses and searches a stream's messages, beside the one that is open. */
export function MessagesPage({ stream }: { readonly stream: StreamKey }) {
  return <MessagesOf key={stream} stream={stream} />;
}

function MessagesOf({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const [search, set] = usePageSearch(messagesSearch);
  const cluster = useClusterKey();
  const model = useStream(stream);
  const { account } = streamPlace(stream);
  const incarnation = useIncarnation(stream);
  // Not in the address, which ends up in histories, logs and shared links.
  const [terms, setTerms] = useState<SearchTerms>({});
  const [refreshes, setRefreshes] = useState(0);
  // After any change, whatever its outcome, a list is read again. A search may be long, and is not.
  const [changes, setChanges] = useState(0);
  const onChanged = useCallback(() => setChanges((before) => before + 1), []);
  const [found, setFound] = useState<SaveRequest | null>(null);
  const [saving, setSaving] = useState<{ readonly number: number; readonly request: SaveRequest } | null>(null);
  const [problem, setProblem] = useState<PageLoadError | 'empty' | null>(null);
  const { subject, order } = search;
  const ends = endsOf(search);
  const isSearch = terms.text !== undefined || terms.field !== undefined;
  const isLive = search.live === 'on' && !isSearch;
  const setEnds = (change: Partial<RangeEnds>) =>
    set({ ...(search.seq + search.time !== '' && ends), ...change, seq: '', time: '', live: '' });
  const change = (kind: Filter['kind'], filter?: Filter) => {
    setProblem(null);
    if (kind === 'subject') set({ subject: filter?.text ?? '' });
    else if (kind === 'first' || kind === 'last') setEnds({ [kind]: filter?.text ?? '' });
    else {
      setTerms((before) => ({ ...before, [kind]: filter }));
      set({ message: '', live: '' });
    }
  };
  const withRange = async (act: (chosen: SaveRequest) => void) => {
    const read = await readRange(ask, stream, ends);
    const range = read.ok ? read.value.range : null;
    setProblem(!read.ok ? read.error : range === null ? 'empty' : null);
    if (range !== null) act({ range: { ...range, stream, filter: subject }, search: null });
  };
  const filters = [
    { kind: 'subject', text: subject } as const,
    ...[terms.text, terms.field].filter((term) => term !== undefined),
    ...(['first', 'last'] as const).map((kind) => ({ kind, text: ends[kind] })),
  ].filter(({ text }) => text !== '');
  const isBadEnd = [ends.first, ends.last].some((end) => end !== '' && positionOf(end, 0) === null);
  const fault = subject !== '' && !isSubject(subject) ? 'badSubject' : isBadEnd ? 'badPosition' : null;
  const common = { stream, search, set, onChanged } as const;
  const key = [subject, ends.first, ends.last, refreshes, incarnation].join('\n');
  const bar = (
    <>
      <div className="flex flex-wrap items-center justify-end gap-1.5">
        <FilterBar
          {...{ account, filters }}
          subjects={model?.config?.subjects ?? []}
          held={model?.state ?? null}
          start={isSearch || order === 'oldest' ? 'first' : 'last'}
          onFilter={(filter) => change(filter.kind, filter)}
          onRemove={change}
        />
        {isSearch ? (
          <ButtonLink look="quiet" href={paths.search(cluster, { account })} onClick={() => handOverTerms(terms)}>
            {t('messages:all.widen')}
          </ButtonLink>
        ) : (
          <Button
            look={isLive ? 'normal' : 'quiet'}
            aria-pressed={isLive}
            onClick={() => set({ live: isLive ? '' : 'on', first: '', last: '', seq: '', time: '', order: 'newest' })}
          >
            {isLive && <Mark tone="ok" size={10} />}
            {t('messages:live.label')}
          </Button>
        )}
        <IconButton label={t('messages:refresh')} onClick={() => setRefreshes(refreshes + 1)}>
          <RefreshCw size={14} aria-hidden />
        </IconButton>
        {fault === null && (
          <MessagesMenu
            {...{ stream, subject, onChanged }}
            matches={isSearch ? (found?.search?.sequences.length ?? 0) : null}
            withChosen={(act) => (found === null ? void withRange(act) : act(found))}
            onSave={(request) => setSaving((before) => ({ number: (before?.number ?? 0) + 1, request }))}
          />
        )}
      </div>
      {problem === 'empty' ? (
        <p role="alert" className="text-warn-ink">
          {t('messages:empty.range')}
        </p>
      ) : (
        problem !== null && (
          <AccountQueryErrorNotice problem={problem} account={account} onConnected={() => setProblem(null)} />
        )
      )}
      {saving !== null && <SaveRun key={saving.number} {...saving.request} onClose={() => setSaving(null)} />}
    </>
  );
  return (
    <>
      <StreamGone stream={stream} />
      <SplitView bar={bar}>
        {fault !== null ? (
          <ListPane>
            <EmptyState title={t(`messages:${fault}`)}>{t(`messages:${fault}Body`)}</EmptyState>
          </ListPane>
        ) : isSearch ? (
          <WithRange key={[key, termsKey(terms)].join('\n')} stream={stream} ends={ends}>
            {(held) => <SearchRun {...common} {...{ held, terms, setEnds }} onFound={setFound} />}
          </WithRange>
        ) : isLive ? (
          <LiveMessages key={key} {...common} setEnds={setEnds} />
        ) : ends.first === '' && ends.last === '' ? (
          <ListedMessages key={[key, order, changes].join('\n')} {...common} setEnds={setEnds} held={null} />
        ) : (
          <WithRange key={[key, order, changes].join('\n')} stream={stream} ends={ends}>
            {(held) => <ListedRange {...common} {...{ held, setEnds }} onFound={setFound} />}
          </WithRange>
        )}
      </SplitView>
    </>
  );
}

interface ListedRangeProps extends MessageListProps {
  readonly held: HeldRange;
  readonly onFound: (found: SaveRequest | null) => void;
}

/** An end such as `15m` moves with the clock, so saving and replaying take the sequences that the list has. */
function ListedRange({ onFound, ...list }: ListedRangeProps) {
  const { stream, held, search } = list;
  useEffect(() => {
    if (held.range !== null) onFound({ range: { ...held.range, stream, filter: search.subject }, search: null });
    return () => onFound(null);
  }, [onFound, held, stream, search.subject]);
  return <ListedMessages {...list} />;
}

interface WithRangeProps {
  readonly stream: StreamKey;
  readonly ends: RangeEnds;
  readonly children: (held: HeldRange) => ReactNode;
}

/** Looks a range up once. Another range needs another instance. */
function WithRange({ stream, ends: { first, last }, children }: WithRangeProps) {
  const ask = useRunAccountQuery();
  const read = useCallback(
    (_: unknown, signal: AbortSignal) => readRange(ask, stream, { first, last }, signal),
    [ask, stream, first, last],
  );
  const { pages, failure, readFrom } = usePaged(read, null);
  const [held] = pages;
  return held === undefined ? (
    <Unloaded stream={stream} failure={failure} onRetry={() => readFrom(null)} />
  ) : (
    children(held)
  );
}

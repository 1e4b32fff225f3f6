import { useCallback, useEffect, useMemo, useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxMatches, type Sought } from '#domain/messages/reading/message-search.ts';
import type { SearchTerms } from '#state/messages/search-terms.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSharedFocus } from '#ui/use-shared-focus.ts';
import { MarksContext } from '#widgets/messages/marked.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { marksOf } from '#flows/messages/search-task.ts';
import { maxUnattendedMs } from '#flows/messages/use-range-run.ts';
import { matchRows, sumUp, type StreamFindings } from './findings.ts';
import { MatchPanes, streamText } from './match-panes.tsx';
import type { AccountSearch } from './search-params.ts';
import { StreamSearch } from './stream-search.tsx';

interface AccountRunProps {
  readonly account: AccountId;
  /** The search keeps to those that it has started with. */
  readonly streams: readonly StreamModel[];
  readonly areAllListed: boolean;
  readonly sought: Sought;
  readonly terms: SearchTerms;
  readonly search: AccountSearch;
  readonly set: (change: Partial<AccountSearch>) => void;
  readonly onAgain: () => void;
}

const sizeOf = ({ state }: StreamModel) => Number(state?.bytes ?? Number.MAX_SAFE_INTEGER);

/** Searches one stream after the other, the smallest first. Another search needs another instance. */
export function AccountRun({ account, sought, terms, search, set, onAgain, ...listed }: AccountRunProps) {
  const { t } = useTranslation();
  const sharedFocus = useSharedFocus();
  const [{ streams, areAllListed, hasQueues }] = useState(() => ({
    streams: listed.streams.toSorted((a, b) => sizeOf(a) - sizeOf(b)).map(({ key }) => key),
    areAllListed: listed.areAllListed,
    hasQueues: listed.streams.some(({ config }) => config !== null && config.retention !== 'limits'),
  }));
  const [searched, setSearched] = useState<readonly StreamFindings[]>([]);
  const onFindings = useCallback(
    (latest: StreamFindings) => setSearched((all) => [...all.filter(({ stream }) => stream !== latest.stream), latest]),
    [],
  );
  const [halt, setHalt] = useState<'stopped' | 'paused' | null>(null);
  const sum = sumUp(streams, searched, areAllListed);
  const current = sum.turn === null ? undefined : streams[sum.turn];
  const state = current === undefined ? 'done' : (halt ?? 'running');
  const isRunning = state === 'running';
  useEffect(() => {
    if (!isRunning) return;
    const timer = setTimeout(() => setHalt('paused'), maxUnattendedMs);
    return () => clearTimeout(timer);
  }, [isRunning]);
  const rows = useMemo(() => matchRows(searched), [searched]);
  const marks = useMemo(() => marksOf(terms), [terms]);

  const { unread, expired, unopened, misfits, failure } = sum;
  const title = t(`messages:find.${isRunning ? 'running' : sum.isComplete ? 'complete' : 'incomplete'}`, {
    count: rows.length,
  });
  const done = streams.length - unread.length;
  const progress = t('messages:all.searched', { done, all: streams.length });
  const facts = [
    progress,
    t('messages:all.read', { count: sum.messages, bytes: formatBytes(sum.bytes) }),
    misfits > 0 ? t(`messages:find.misfits.${(terms.field?.sought ?? sought).kind}`, { count: misfits }) : '',
    hasQueues ? t('messages:all.finished') : '',
  ];
  const unreadNames = () => nameList(t, unread.map(streamText).map(literal), 5);
  const missing = joinSentences([
    state === 'paused' ? t('messages:run.paused') : '',
    sum.isFull ? t('messages:find.full', { max: maxMatches }) : '',
    !isRunning && unread.length > 0 ? t('messages:all.unread', { streams: unreadNames() }) : '',
    areAllListed ? '' : t('messages:all.unlisted'),
    expired > 0 ? t('messages:run.expired', { count: expired }) : '',
    unopened > 0 ? t('messages:find.unopened', { count: unopened }) : '',
  ]);
  return (
    <MarksContext value={marks}>
      {current !== undefined && (
        <StreamSearch
          key={current}
          {...search}
          {...{ sought, terms, onFindings }}
          stream={current}
          wanted={sum.room}
          isOn={isRunning}
        />
      )}
      <MatchPanes {...{ account, rows, search, set }} isPartial={!sum.isComplete} emptyTitle={title}>
        <div className="flex shrink-0 flex-col gap-1.5" data-testid="search-status" data-state={state}>
          <div className="flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1">
            <p role="status" className="type-strong">
              {title}
            </p>
            <p className="type-small grow basis-48 wrap-anywhere text-text-3">{joinSentences(facts)}</p>
            {state !== 'done' && (
              <Button {...sharedFocus} size="small" onClick={() => setHalt(isRunning ? 'stopped' : null)}>
                {t(isRunning ? 'client:stop' : 'messages:run.resume')}
              </Button>
            )}
          </div>
          {state !== 'done' && <Bar label={progress} used={done} limit={streams.length} />}
          {missing !== '' && <p className="type-small wrap-anywhere text-warn-ink">{missing}</p>}
          {failure !== null && <AccountQueryErrorNotice problem={failure} account={account} onRetry={onAgain} />}
        </div>
      </MatchPanes>
    </MarksContext>
  );
}

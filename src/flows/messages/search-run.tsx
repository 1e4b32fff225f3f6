import { useEffect, useMemo } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { maxMatches, sequencesBefore, type Sought } from '#domain/messages/reading/message-search.ts';
import type { SequenceRange, StreamFacts } from '#domain/messages/reading/messages.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import type { SearchTerms } from '#state/messages/search-terms.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { MarksContext } from '#widgets/messages/marked.tsx';
import { ListedMessages, NoMessages, type MessageListProps } from './message-lists.tsx';
import { MessagePanes } from './message-panes.tsx';
import { toMessageRows } from './message-rows.ts';
import type { HeldRange } from './read-range.ts';
import { RunStatus } from './run-status.tsx';
import type { SaveRequest } from './save-run.tsx';
import { marksOf, searchTask, soughtOf } from './search-task.ts';
import { useRangeRun } from './use-range-run.ts';

interface SearchProps extends MessageListProps {
  readonly terms: SearchTerms;
  /** Reports the matches whenever the search stands still, and otherwise `null`. */
  readonly onFound: (found: SaveRequest | null) => void;
}

/** Runs one search, lists its matches, and says what it has and has not searched. */
export function SearchRun({ held, ...props }: SearchProps & { readonly held: HeldRange }) {
  const sought = soughtOf(props.terms);
  if (held.range === null || sought === undefined) return <ListedMessages {...props} held={held} />;
  return <Matches {...props} sought={sought} sequences={held.range} facts={held.state} />;
}

interface MatchesProps extends SearchProps {
  readonly sought: Sought;
  readonly sequences: SequenceRange;
  readonly facts: StreamFacts;
}

function Matches({ sought, sequences, facts, terms, onFound, setEnds, ...common }: MatchesProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const { stream, search } = common;
  const { text, field } = terms;
  const { rules } = useSchemas(streamPlace(stream).account);
  const range = useMemo(() => ({ ...sequences, stream, filter: search.subject }), [sequences, stream, search.subject]);
  const run = useRangeRun(() => searchTask(ask, { range, sought, terms, rules, wanted: maxMatches }));
  const { state, progress } = run;
  const { matches, misfits, unopened, hasField } = run.found;
  const { order } = search;
  const rows = useMemo(
    () => toMessageRows(order === 'newest' ? matches.toReversed() : matches, order, false),
    [matches, order],
  );
  const marks = useMemo(() => marksOf({ text, field }), [text, field]);
  const { next, messages, expired } = progress;
  const gaps = range.filter === '' ? sequencesBefore(next, range.from) - messages - expired : 0;
  const isComplete = state === 'done' && expired === 0 && unopened === 0;
  const isRunning = state === 'running';
  useEffect(() => {
    if (isRunning) return;
    onFound({ range, search: { sequences: matches.map(({ seq }) => seq), isComplete } });
    return () => onFound(null);
  }, [isRunning, isComplete, matches, range, onFound]);
  const title = t(`messages:find.${isRunning ? 'running' : isComplete ? 'complete' : 'incomplete'}`, {
    count: matches.length,
  });
  const empty =
    state === 'done' && messages === 0 ? (
      <NoMessages {...common} state={facts} />
    ) : field !== undefined && !hasField && messages > misfits + unopened ? (
      <EmptyState
        title={t('messages:find.noField', { name: literal(field.path), count: messages - misfits - unopened })}
      >
        {field.type === null && t('messages:find.noFieldBody')}
      </EmptyState>
    ) : (
      <EmptyState title={title} />
    );
  return (
    <MarksContext value={marks}>
      <MessagePanes {...common} rows={rows} state={facts} empty={empty}>
        <RunStatus
          testId="search-status"
          range={range}
          run={run}
          title={title}
          notes={[
            ...(gaps > 0 ? [t('messages:find.gaps', { count: gaps })] : []),
            ...(misfits > 0 ? [t(`messages:find.misfits.${(field?.sought ?? sought).kind}`, { count: misfits })] : []),
          ]}
          warnings={[
            ...(state === 'full' ? [t('messages:find.full', { max: maxMatches })] : []),
            ...(expired > 0 ? [t('messages:run.expired', { count: expired })] : []),
            ...(unopened > 0 ? [t('messages:find.unopened', { count: unopened })] : []),
          ]}
        >
          {state === 'full' && (
            <Button size="small" onClick={() => setEnds({ first: String(next) })}>
              {t('messages:find.rest')}
            </Button>
          )}
        </RunStatus>
      </MessagePanes>
    </MarksContext>
  );
}

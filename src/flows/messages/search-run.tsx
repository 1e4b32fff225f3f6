import { useReplay } from './use-replay.ts';
import { useMemo, type ReactNode } from 'react';
import {
  maxMatches,
  sequencesBefore,
  type RangeArgs,
  type SearchFindings,
  type SearchStep,
} from '#domain/messages/reading/message-search.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { literal, shorten } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { toMessageRows, type MessageListRow } from './message-rows.ts';
import { RunStatus } from './run-status.tsx';
import type { SaveRequest } from './save-run.tsx';
import type { SearchTerms } from './use-search-terms.ts';
import { useRangeRun } from './use-range-run.ts';

export interface SearchRequest extends SearchTerms {
  readonly range: RangeArgs;
}

interface SearchRunProps {
  readonly request: SearchRequest;
  readonly onSearch: (request: SearchRequest) => void;
  readonly onSave: (request: SaveRequest) => void;
  /** Lists the matches. */
  readonly children: (rows: readonly MessageListRow[]) => ReactNode;
}

/** Runs one search, and says what it has and has not searched. */
export function SearchRun({ request, onSearch, onSave, children }: SearchRunProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const replay = useReplay();
  const { range, sought, label, isOtherType } = request;
  const run = useRangeRun<SearchStep, SearchFindings>(() => ({
    range,
    nothing: { matches: [], misfits: 0, unopened: 0 },
    step: (from, { matches }, signal) =>
      ask('messageSearch', { ...range, from, sought, wanted: maxMatches - matches.length }, signal),
    merge: (found, step) => {
      const added = step.matches.filter((match) => isOtherType?.(match) !== true);
      return {
        matches: added.length === 0 ? found.matches : [...found.matches, ...added],
        misfits: found.misfits + step.misfits,
        unopened: found.unopened + step.unopened,
      };
    },
    isFull: ({ matches }) => matches.length >= maxMatches,
  }));
  const { state, progress } = run;
  const { matches, misfits, unopened } = run.found;
  const rows = useMemo(() => toMessageRows(matches, 'oldest', false), [matches]);
  const { next, messages, expired } = progress;
  const gaps = range.filter === '' ? sequencesBefore(next, range.from) - messages - expired : 0;
  const isComplete = state === 'done' && expired === 0 && unopened === 0;
  const phase = state === 'running' ? 'running' : isComplete ? 'complete' : 'incomplete';
  return (
    <>
      <RunStatus
        testId="search-status"
        range={range}
        run={run}
        title={t(`messages:find.${phase}`, { count: matches.length, text: shorten(literal(label), 60) })}
        notes={[
          ...(gaps > 0 ? [t('messages:find.gaps', { count: gaps })] : []),
          ...(misfits > 0 ? [t(`messages:find.misfits.${sought.kind}`, { count: misfits })] : []),
        ]}
        warnings={[
          ...(state === 'full' ? [t('messages:find.full', { max: maxMatches })] : []),
          ...(expired > 0 ? [t('messages:run.expired', { count: expired })] : []),
          ...(unopened > 0 ? [t('messages:find.unopened', { count: unopened })] : []),
        ]}
      >
        {state === 'full' && (
          <Button size="small" onClick={() => onSearch({ ...request, range: { ...range, from: next } })}>
            {t('messages:find.rest')}
          </Button>
        )}
        {state !== 'running' && matches.length > 0 && (
          <Button
            size="small"
            onClick={() => onSave({ range, search: { sequences: matches.map(({ seq }) => seq), isComplete } })}
          >
            {t('messages:save.matches')}
          </Button>
        )}
        {state !== 'running' && matches.length > 0 && replay && (
          <Button
            size="small"
            onClick={() =>
              replay(
                range,
                matches.map(({ seq }) => seq),
              )
            }
          >
            {t('failures:replayMatches')}
          </Button>
        )}
      </RunStatus>
      {rows.length > 0 && children(rows)}
    </>
  );
}

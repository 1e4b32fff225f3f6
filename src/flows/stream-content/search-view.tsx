import { useState } from 'react';
import { streamPlace } from '../../domain/base/ids';
import { useAccountQueryWithLast, useRunAccountQuery } from '../../state/use-account-query';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { AccountQueryErrorNotice } from './account-query-error';
import { MessagePanes, type MessagesPartProps } from './message-panes';
import { SaveRun, type SaveRequest } from './save-run';
import { SearchForm } from './search-form';
import { SearchRun, type SearchRequest } from './search-run';

/** How often the stream's state is requested for the estimate (ms). */
const refreshIntervalMs = 5000;

/** Searches a range of messages, and saves the range or the matches. */
export function SearchView(common: MessagesPartProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const { stream, search, set } = common;
  // A page beyond the last sequence has the stream's state and no messages.
  const onlyState = { stream, order: 'oldest', from: Number.MAX_SAFE_INTEGER, filter: '', limit: 0 } as const;
  const { answer, told } = useAccountQueryWithLast('messagePage', onlyState, { every: refreshIntervalMs });
  const [searching, startSearch] = useLatest<SearchRequest>();
  const [saving, onSave] = useLatest<SaveRequest>();
  if (told === null) {
    return answer?.ok === false ? (
      <AccountQueryErrorNotice problem={answer.error} account={streamPlace(stream).account} />
    ) : (
      <Skeleton label={t('ui:loading')} lines={3} />
    );
  }
  const { state } = told.value;
  const latestState = async () => {
    const latest = await ask('messagePage', onlyState);
    return latest.ok ? latest.value.state : state;
  };
  const onSearch = (request: SearchRequest) => {
    set({ message: '' });
    startSearch(request);
  };
  return (
    <>
      <div className={searching === null || search.message === '' ? 'contents' : 'hidden @5xl:contents'}>
        <SearchForm {...{ stream, state, latestState, onSearch, onSave }} filter={search.subject} />
      </div>
      {saving !== null && <SaveRun key={`save ${String(saving.number)}`} {...saving.request} />}
      {searching !== null && (
        <SearchRun key={searching.number} request={searching.request} onSearch={onSearch} onSave={onSave}>
          {(rows) => <MessagePanes {...common} rows={rows} state={state} />}
        </SearchRun>
      )}
    </>
  );
}

/** The latest request, numbered so that the same one can be made again. */
function useLatest<Request>() {
  const [latest, setLatest] = useState<{ readonly number: number; readonly request: Request } | null>(null);
  return [
    latest,
    (request: Request) => setLatest((before) => ({ number: (before?.number ?? 0) + 1, request })),
  ] as const;
}

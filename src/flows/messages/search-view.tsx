import { useState } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { useAccountQueryWithLast } from '#state/account/use-account-query.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { MessagePanes, type MessagesPartProps } from './message-panes.tsx';
import { SaveRun, type SaveRequest } from './save-run.tsx';
import { SearchForm } from './search-form.tsx';
import { SearchRun, type SearchRequest } from './search-run.tsx';
import { onlyState } from './use-range.ts';

/** How often the stream's state is requested for the estimate (ms). */
const refreshIntervalMs = 5000;

/** Searches a range of messages, and saves the range or the matches. */
export function SearchView(common: MessagesPartProps) {
  const { t } = useTranslation();
  const { stream, search, set } = common;
  const { answer, told } = useAccountQueryWithLast('messagePage', onlyState(stream), { every: refreshIntervalMs });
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
  const onSearch = (request: SearchRequest) => {
    set({ message: '' });
    startSearch(request);
  };
  return (
    <>
      <div className={searching === null || search.message === '' ? 'contents' : 'hidden @5xl:contents'}>
        <SearchForm {...{ stream, state, onSearch, onSave }} isStale={answer?.ok === false} filter={search.subject} />
      </div>
      {saving !== null && <SaveRun key={`save ${String(saving.number)}`} {...saving.request} />}
      {searching !== null && (
        <SearchRun key={searching.number} request={searching.request} {...{ onSearch, onSave }}>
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

import { useState } from 'react';
import { maxSubjects, type SubjectsResult } from '#domain/messages/reading/subjects.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import type { PageLoadError } from './use-paged.ts';
import { maxSubjectRows, type SubjectsQuery } from './use-subjects.ts';

interface StatusProps {
  readonly query: SubjectsQuery;
  readonly last: SubjectsResult;
  /** Number of rows shown. */
  readonly rows: number;
  readonly loading: boolean;
  readonly account: AccountId;
  /** Called with the new total after more subjects were loaded. */
  readonly onRead: (subjects: number) => void;
}

/** Shows how many subjects there are and how many of them the list covers. */
export function SubjectsStatus({ query, last, rows, loading, account, onRead }: StatusProps) {
  const { t } = useTranslation();
  const { failure, isReading, readMore } = useReadMore(query, last.read, onRead);
  const isPartial = last.total > last.read;
  return (
    <>
      {failure !== null && <AccountQueryErrorNotice problem={failure} account={account} onRetry={readMore} />}
      <p
        className="type-small flex min-h-8 flex-wrap items-center gap-x-3 pt-1 text-text-3"
        data-testid="subjects-status"
      >
        <span>{t('messages:tree.subjects', { count: last.subjects })}</span>
        <span>{t('messages:count', { count: last.messages })}</span>
        {isPartial && (
          <span className="text-warn-ink">{t('messages:tree.partial', { read: last.read, total: last.total })}</span>
        )}
        {isPartial && last.read < maxSubjects && (
          <Button size="small" disabled={isReading} onClick={readMore}>
            {t(isReading ? 'messages:tree.loadingMore' : 'messages:loadMore')}
          </Button>
        )}
        {rows < last.count && (
          <span>
            {t(rows >= maxSubjectRows ? 'messages:tree.many' : 'messages:tree.shown', { rows, total: last.count })}
          </span>
        )}
        <span>{loading ? t('ui:loading') : <Age at={last.asOf} ago />}</span>
      </p>
    </>
  );
}

/** Asks the engine to load more subjects. This takes seconds; the list stays unchanged meanwhile. */
function useReadMore(query: SubjectsQuery, read: number, onRead: (subjects: number) => void) {
  const ask = useRunAccountQuery();
  const [isReading, setReading] = useState(false);
  const [failure, setFailure] = useState<PageLoadError | null>(null);
  const readMore = async () => {
    setReading(true);
    setFailure(null);
    const answer = await ask('subjects', { ...query, wanted: read + 1, offset: 0, limit: 0 });
    setReading(false);
    if (answer.ok) onRead(answer.value.read);
    else setFailure(answer.error);
  };
  return { failure, isReading, readMore: () => void readMore() };
}

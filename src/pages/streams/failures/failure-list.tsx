import { accountInKey } from '#domain/base/ids.ts';
import { type FailureListing, maxListedFailures } from '#domain/failures/listing.ts';
import { useFlows } from '#state/flows.tsx';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { FailureGroups } from './failure-groups.tsx';
import { FailureTable } from './failure-table.tsx';
import { FailureToolbar } from './failure-toolbar.tsx';
import type { FailureView } from './use-failure-view.ts';
interface FailureListProps {
  readonly view: FailureView;
  readonly listing: FailureListing;
  /** Whether no advisory is being missed now. */
  readonly isCovered: boolean;
  /** It has a page to itself, and is not in the panel of one consumer. */
  readonly isWhole: boolean;
}

/** Failed messages or their groups, between the controls that choose them and those that act on them. */
export function FailureList({ view, listing, isCovered, isWhole }: FailureListProps) {
  const { t } = useTranslation();
  const { FailureActions, FailureTrouble } = useFlows();
  const { groupBy, offset } = view.choices;
  const { total, unread, problem, rows, groups, groupCount } = listing;
  const isCut = groupBy === null ? rows.length < total : groups.length < groupCount;
  const table = {
    listing,
    fill: isWhole,
    isPartial: isCut || unread > 0 || !isCovered,
    isStale: view.error !== null,
    ...(!isWhole && { className: 'max-h-80!' }),
    empty: <NoFailures view={view} isReading={unread > 0 || view.isLoading} />,
  };
  const hasConsumer = isWhole && view.filter.consumer === null;
  return (
    <>
      <FailureToolbar view={view} listing={listing} hasConsumer={hasConsumer} />
      {problem !== null && FailureTrouble && (
        <div className="p-3">
          <FailureTrouble trouble={problem} accounts={listing.streams.map(accountInKey)} />
        </div>
      )}
      {groupBy === null ? (
        <FailureTable {...table} hasConsumer={hasConsumer} choice={FailureActions && view.choice} />
      ) : (
        <FailureGroups {...table} groupBy={groupBy} onOpen={view.narrow} />
      )}
      <div className="flex min-h-11 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-1">
        {FailureActions && (
          <FailureActions
            selection={{ filter: view.filter, only: view.ticked.length === 0 ? null : view.ticked }}
            listing={listing}
            isCurrent={view.isCurrent && unread === 0}
            onDone={() => view.choice.onChange(new Set())}
          />
        )}
        <p
          className="type-small ml-auto flex flex-wrap gap-x-3 text-text-3"
          data-testid="failed-count"
          data-count={total}
        >
          {unread > 0 && <span className="text-warn-ink">{t('failures:unread', { count: unread })}</span>}
          {isCut && (
            <span>
              {groupBy === null
                ? t('failures:shown', { first: Math.min(offset + 1, total), last: offset + rows.length, total })
                : t('failures:largest', { shown: groups.length, total: groupCount })}
            </span>
          )}
          <Age at={listing.at} ago />
        </p>
        {groupBy === null && (isCut || offset > 0) && (
          <div className="flex gap-2">
            <Button
              size="small"
              disabled={offset === 0}
              onClick={() => view.choose({ offset: offset - maxListedFailures })}
            >
              {t('failures:newer')}
            </Button>
            <Button
              size="small"
              disabled={offset + rows.length >= total}
              onClick={() => view.choose({ offset: offset + maxListedFailures })}
            >
              {t('failures:older')}
            </Button>
          </div>
        )}
      </div>
    </>
  );
}

function NoFailures({ view, isReading }: { readonly view: FailureView; readonly isReading: boolean }) {
  const { t } = useTranslation();
  if (isReading) return <EmptyState title={t('model:loading')} />;
  if (!view.isNarrowed) return <EmptyState title={t('failures:none')}>{t('failures:noneBody')}</EmptyState>;
  return (
    <EmptyState
      title={t('failures:noneFiltered')}
      action={<Button onClick={view.reset}>{t('streams:clear')}</Button>}
    />
  );
}

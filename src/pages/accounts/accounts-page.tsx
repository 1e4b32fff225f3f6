import { useMemo } from 'react';
import * as v from 'valibot';
import { fullestShare, fullnessOf, type AccountList, type AccountUsage } from '#domain/cluster/model/account-usage.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useAccountUsage } from '#state/cluster/use-usage.ts';
import { searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { accountHrefs, paths } from '#text/paths.ts';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableButtons } from '#ui/data-table/table-tools.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountTabs } from '#widgets/account-tabs.tsx';
import { PollNotes } from '#widgets/poll-notes.tsx';
import { growthColumn, rateColumn, sparkColumn } from '#widgets/trends/trend-columns.tsx';
import { accountColumns } from './account-columns.tsx';
import { AccountNotices, NoAccountsYet } from './account-notices.tsx';

const search = v.object({ filter: searchText(''), sort: searchText('') });

/** Lists all accounts with their usage against their limits. */
export function AccountsPage() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const poll = useAccountUsage();
  const list = poll.value;
  const [{ filter, sort }, set] = usePageSearch(search);
  const trends = useRowTrends('account');
  const columns = useMemo(() => {
    const trendOf = ({ id }: AccountUsage) => trends.get(id);
    const rate = rateColumn(t('trends:column.storedRate'), trendOf);
    return [...accountColumns(t), rate, sparkColumn(t, trendOf), { ...growthColumn(t, trendOf), isHidden: true }];
  }, [t, trends]);
  const rows = useMemo(() => list?.accounts.toSorted(nearLimitFirst) ?? [], [list]);
  const near = rows.filter((row) => alarmingShare(row) > 0).length;
  return (
    <Page
      fill
      title={t('accounts:title')}
      lead={
        list === null ? (
          t('accounts:lead')
        ) : (
          <>
            {t('accounts:count', { count: rows.length })}
            {near > 0 && <span className="text-warn-ink"> · {t('accounts:nearLimit', { count: near })}</span>}
          </>
        )
      }
      actions={<FilterField label={t('accounts:filter')} value={filter} onValue={(text) => set({ filter: text })} />}
    >
      <AccountTabs current="usage" hrefs={accountHrefs(key)} />
      <AccountNotices poll={poll} />
      <div className="flex min-h-48 flex-1 flex-col bleed">
        {list === null ? (
          <>
            <TableButtons />
            <NoAccountsYet failure={poll.failure} />
          </>
        ) : (
          <>
            <DataTable
              fill
              name="accounts"
              label={t('accounts:title')}
              rows={rows}
              columns={columns}
              rowKey={({ id }) => id}
              rowHref={({ id }) => paths.account(key, id)}
              rowTone={() => (poll.failure === null ? 'normal' : 'silent')}
              rowData={rowData}
              sort={sortOf(sort)}
              onSort={(next) => set({ sort: sortText(next) })}
              filter={filter}
              filterText={searchableText}
              isPartial={list.unresponsive.length > 0 || list.trafficFailure !== null}
              isStale={poll.failure !== null}
              empty={<EmptyState title={t(filter === '' ? 'accounts:none' : 'accounts:noneFiltered')} />}
            />
            <Notes list={list} />
          </>
        )}
      </div>
    </Page>
  );
}

function Notes({ list }: { readonly list: AccountList }) {
  const { t } = useTranslation();
  const notes = [
    t('accounts:note.traffic'),
    ...(list.accounts.some(({ maxConnections }) => maxConnections === null) ? [t('accounts:why.connections')] : []),
  ];
  return <PollNotes notes={notes} at={list.at} />;
}

/** 0 unless the account is near a limit. */
function alarmingShare(account: AccountUsage): number {
  const share = fullestShare(account);
  return share === null || fullnessOf(share) === null ? 0 : share;
}

/** Then those with JetStream, then by name. */
function nearLimitFirst(a: AccountUsage, b: AccountUsage): number {
  return (
    alarmingShare(b) - alarmingShare(a) ||
    Number(a.jetStream === null) - Number(b.jetStream === null) ||
    compareNames(a.name, b.name)
  );
}

function searchableText({ id, name }: AccountUsage): string {
  return `${name} ${id}`;
}

function rowData(account: AccountUsage) {
  return { 'data-testid': 'account-row', 'data-account': account.id, 'data-state': fullnessOf(fullestShare(account)) };
}

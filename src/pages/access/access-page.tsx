import { useMemo } from 'react';
import * as v from 'valibot';
import { prefixAmong } from '#domain/session/access/account-prefix.ts';
import { routeOf, type AccountReachability } from '#domain/session/access/account-route.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { useAccountAccess } from '#state/account/use-access.ts';
import { useStaleness, useStatus } from '#state/engine/use-engine-state.ts';
import { searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatNumber } from '#text/locale.ts';
import { accountHrefs, paths } from '#text/paths.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountTabs } from '#widgets/account-tabs.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { AccountPanel } from './account-panel.tsx';
import { NextLevelPanel } from './next-level-panel.tsx';
import { RouteStatus } from './route-status.tsx';
import { UserPanel } from './user-panel.tsx';

/** `account`: the ID of the selected account. */
const search = v.object({ account: searchText('') });

/** Shows the user's permissions and how each account is reached. */
export function AccessPage() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const report = useAccountAccess();
  const isEngineLost = useStaleness() === 'engine';
  const [{ account }] = usePageSearch(search);
  const columns = useMemo(() => accountColumns(t), [t]);
  const rows = useMemo(() => report?.accounts.toSorted(byName) ?? [], [report]);
  const chosen = rows.find(({ id }) => id === account) ?? rows.find((row) => routeOf(row).kind === 'none') ?? rows[0];
  return (
    <Page title={t('accounts:title')} lead={t('access:lead')}>
      <AccountTabs current="access" hrefs={accountHrefs(key)} />
      <NextLevel accounts={rows} />
      <UserPanel />
      {isEngineLost ? (
        <Notice tone="unknown" title={t('accounts:accessUnknown')} />
      ) : report === null ? (
        <Skeleton label={t('model:loading')} lines={6} />
      ) : (
        <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,1fr)_minmax(0,1.2fr)]">
          <Panel title={t('access:accounts')} meta={formatNumber(rows.length)} padding="none">
            <DataTable
              name="account-access"
              label={t('access:accounts')}
              rows={rows}
              columns={columns}
              rowKey={({ id }) => id}
              rowHref={({ id }) => paths.access(key, { account: id })}
              rowTone={({ id }) => (id === chosen?.id ? 'selected' : 'normal')}
              rowData={(row) => ({
                'data-testid': 'access-row',
                'data-account': row.id,
                'data-route': routeOf(row).kind,
              })}
              empty={<EmptyState title={t('access:none')} />}
            />
          </Panel>
          {chosen !== undefined && (
            <AccountPanel reach={chosen} pattern={report.pattern} prefix={prefixAmong(rows)(chosen)} />
          )}
        </div>
      )}
    </Page>
  );
}

function NextLevel({ accounts }: { readonly accounts: readonly AccountReachability[] }) {
  const identity = useStatus()?.identity ?? null;
  if (identity === null) return null;
  const level = levelOf(identity);
  if (level === 'system') return null;
  const [connection] = accounts.flatMap(({ own }) => own ?? []);
  return <NextLevelPanel level={level} login={level === 'account' ? identity : connection} />;
}

function byName(a: AccountReachability, b: AccountReachability): number {
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

function accountColumns(t: Translate): readonly Column<AccountReachability>[] {
  return [
    {
      id: 'account',
      header: t('access:account'),
      width: 'minmax(7rem, 1fr)',
      value: { account: ({ id }) => id, name: ({ name }) => name },
      ...nameCell('account', ({ name }) => name, 'type-strong'),
    },
    {
      id: 'reached',
      header: t('access:reached'),
      width: 'minmax(11rem, 1.4fr)',
      value: { reached_by: (row) => routeOf(row).kind },
      cell: (row) => <RouteStatus reach={row} />,
    },
  ];
}

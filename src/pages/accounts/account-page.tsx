import type { AccountId } from '#domain/base/ids.ts';
import {
  fullestShare,
  fullnessOf,
  type AccountUsage,
  type JetStreamUsage,
} from '#domain/cluster/model/account-usage.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import { useAccessHref } from '#state/account/use-access-href.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useTrendCharts } from '#state/cluster/use-trend-charts.ts';
import { useAccountUsage, useClients } from '#state/cluster/use-usage.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatShare } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatClock, joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { StatRow } from '#ui/key-values.tsx';
import { Mark } from '#ui/mark.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ClientsPanel } from '#widgets/clients/clients-panel.tsx';
import { Figure } from '#widgets/figure-column.tsx';
import { Name } from '#widgets/name.tsx';
import { TrendPanel } from '#widgets/trends/trend-chart.tsx';
import { AccountNotices, NoAccountsYet } from './account-notices.tsx';
import { QuotaPanel, TrafficPanel } from './limit-panels.tsx';

/** Shows one account: its usage against its limits, and its clients. */
export function AccountPage({ account: id }: { readonly account: AccountId }) {
  const { t } = useTranslation();
  const accessHref = useAccessHref()(id);
  const key = useClusterKey();
  const poll = useAccountUsage();
  const nameOf = useAccountNames();
  const { SchemasButton } = useFlows();
  const list = poll.value;
  const account = list?.accounts.find((one) => one.id === id);
  if (list === null || account === undefined) {
    return (
      <Page title={<Name text={nameOf(id)} full={id} />}>
        <AccountNotices poll={poll} />
        {list === null ? (
          <NoAccountsYet failure={poll.failure} />
        ) : (
          <EmptyState title={t('accounts:unknown')} action={<a href={paths.accounts(key)}>{t('accounts:all')}</a>} />
        )}
      </Page>
    );
  }
  const { name, jetStream } = account;
  const old = poll.failure === null ? undefined : 'hatched text-text-2';
  return (
    <Page
      title={<Title account={account} />}
      lead={
        <span className="wrap-anywhere">
          {joinFacts([
            ...(name === id ? [] : [literal(id)]),
            t(jetStream === null ? 'accounts:noJetStream' : 'accounts:hasJetStream'),
            t('accounts:asOf', { time: formatClock(list.at) }),
          ])}
        </span>
      }
      actions={
        jetStream !== null && (
          <>
            <ButtonLink href={paths.streams(key, { account: id })}>{t('accounts:column.streams')}</ButtonLink>
            {SchemasButton && <SchemasButton account={id} />}
            {accessHref !== null && <ButtonLink href={accessHref}>{t('accounts:view.access')}</ButtonLink>}
          </>
        )
      }
    >
      <AccountNotices poll={poll} />
      {jetStream !== null && <Totals usage={jetStream} />}
      <div className="grid gap-x-8 gap-y-4 @4xl:grid-cols-2">
        {jetStream?.quotas.map((quota) => (
          <QuotaPanel
            key={`${quota.domain} ${quota.tier ?? ''}`}
            quota={quota}
            accessHref={accessHref}
            className={old}
          />
        ))}
        <TrafficPanel account={account} className={old} />
      </div>
      {jetStream !== null && <History account={account} />}
      <AccountClients account={id} />
    </Page>
  );
}

function Title({ account }: { readonly account: AccountUsage }) {
  const { t } = useTranslation();
  const share = fullestShare(account);
  const tone = fullnessOf(share);
  return (
    <span className="inline-flex items-center gap-2" data-testid="account-title" data-state={tone}>
      {tone !== null && <Mark tone={tone} size={14} label={t('accounts:limit.share', { share: formatShare(share) })} />}
      <Name text={account.name} />
    </span>
  );
}

function Totals({ usage }: { readonly usage: JetStreamUsage }) {
  const { t } = useTranslation();
  const figures = ['storage', 'memory', 'streams', 'consumers', 'apiRequests', 'apiErrors'] as const;
  return (
    <StatRow
      items={figures.map((id) => ({
        label: t(`accounts:column.${id}`),
        value: <Figure value={usage[id]} unit={id === 'storage' || id === 'memory' ? 'bytes' : 'count'} />,
      }))}
    />
  );
}

function History({ account: { id, name } }: { readonly account: AccountUsage }) {
  return <TrendPanel {...useTrendCharts({ kind: 'account', account: id })} path={name} />;
}

function AccountClients({ account }: { readonly account: AccountId }) {
  return (
    <ClientsPanel
      poll={useClients({ ...allOpenConnections, account })}
      href={paths.clients(useClusterKey(), { account })}
      nameOf={useAccountNames()}
      Actions={useFlows().ClientActions}
      without="account"
    />
  );
}

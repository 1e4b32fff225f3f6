import type { AccountId } from '../../domain/base/ids';
import {
  fullestShare,
  fullnessOf,
  type AccountUsage,
  type JetStreamUsage,
} from '../../domain/cluster/model/account-usage';
import { allOpenConnections } from '../../domain/cluster/model/client-list';
import { useAccessHref } from '../../state/account/use-access-href';
import { useAccountNames } from '../../state/account/use-account-names';
import { useTrendCharts } from '../../state/cluster/use-trend-charts';
import { useAccountUsage, useClients } from '../../state/cluster/use-usage';
import { useFlows } from '../../state/flows';
import { useClusterKey } from '../../state/use-page-search';
import { formatShare } from '../../text/format';
import { literal } from '../../text/literal';
import { formatClock, joinFacts } from '../../text/locale';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { EmptyState } from '../../ui/empty-state';
import { StatRow } from '../../ui/key-values';
import { Mark } from '../../ui/mark';
import { Page } from '../../ui/page';
import { useTranslation } from '../../ui/translate';
import { ClientsPanel } from '../../widgets/clients/clients-panel';
import { Figure } from '../../widgets/figure-column';
import { Name } from '../../widgets/name';
import { TrendPanel } from '../../widgets/trends/trend-chart';
import { AccountNotices, NoAccountsYet } from './account-notices';
import { QuotaPanel, TrafficPanel } from './limit-panels';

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
      <div className="grid gap-4 @4xl:grid-cols-2">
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

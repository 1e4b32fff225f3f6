import type { Count, Limit } from '#domain/base/count.ts';
import {
  connectionGauge,
  fullestQuota,
  fullestShare,
  reservedGauge,
  fullnessOf,
  leafNodeGauge,
  shareOf,
  type AccountUsage,
  type Gauge,
  type Resource,
} from '#domain/cluster/model/account-usage.ts';
import type { AccountTraffic } from '#domain/replies/accounts.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatShare } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Column } from '#ui/data-table/column.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Figure, figureColumn } from '#widgets/figure-column.tsx';
import { Name } from '#widgets/name.tsx';
import { formatAmount, GaugeBar, inkOf, limitText, type Unit } from './gauge.tsx';

type AccountColumn = Column<AccountUsage>;

/** The name of each figure in exports. */
const fields = {
  storage: 'storage_bytes',
  memory: 'memory_bytes',
  streams: 'streams',
  consumers: 'consumers',
  connections: 'connections',
  leafNodes: 'leaf_nodes',
  subscriptions: 'subscriptions',
  slowConsumers: 'slow_consumers',
  inMessages: 'in_msgs',
  outMessages: 'out_msgs',
  inBytes: 'in_bytes',
  outBytes: 'out_bytes',
  apiRequests: 'api_requests',
  apiErrors: 'api_errors',
};

export function accountColumns(t: Translate): readonly AccountColumn[] {
  const traffic = (id: keyof AccountTraffic, unit?: Unit) => ({
    id,
    header: t(`accounts:column.${id}`),
    width: '5.75rem',
    ...figureColumn(fields[id], (row: AccountUsage) => row.traffic?.[id] ?? null, unit),
  });
  const jetStream = (id: 'consumers' | 'apiRequests' | 'apiErrors') => ({
    id,
    header: t(`accounts:column.${id}`),
    width: '6.5rem',
    ...ofJetStream(id),
  });
  return [
    {
      id: 'account',
      header: t('accounts:column.account'),
      width: 'minmax(7rem, 1.2fr)',
      cell: (row) => <AccountName account={row} />,
      names: { account: ({ name }) => name },
      value: { account: ({ id }) => id, name: ({ name }) => name },
      compare: (a, b) => compareNames(a.name, b.name),
    },
    { ...resourceColumn(t, 'storage', 'bytes'), width: 'minmax(10rem, 1.2fr)' },
    { ...resourceColumn(t, 'memory', 'bytes'), width: 'minmax(9rem, 1fr)', priority: 3 },
    { ...resourceColumn(t, 'streams', 'count'), width: 'minmax(7.5rem, 0.8fr)', priority: 2 },
    {
      ...jetStream('consumers'),
      width: 'minmax(8.5rem, 1fr)',
      priority: 3,
      cell: (row) => <ConsumersCell account={row} />,
    },
    { ...connectionColumn(t, 'connections', connectionGauge), priority: 2 },
    { ...connectionColumn(t, 'leafNodes', leafNodeGauge), isHidden: true },
    { ...traffic('subscriptions'), isHidden: true },
    { ...traffic('slowConsumers'), width: '4rem', priority: 3, isOptional: true },
    { ...traffic('inMessages'), priority: 4, isOptional: true },
    { ...traffic('outMessages'), priority: 4, isOptional: true },
    { ...traffic('inBytes', 'bytes'), priority: 4, isOptional: true },
    { ...traffic('outBytes', 'bytes'), priority: 4, isOptional: true },
    { ...jetStream('apiRequests'), isHidden: true },
    { ...jetStream('apiErrors'), priority: 3, isOptional: true },
  ];
}

function AccountName({ account }: { readonly account: AccountUsage }) {
  const { t } = useTranslation();
  const share = fullestShare(account);
  const tone = fullnessOf(share);
  return (
    <span className="flex items-center gap-1.5">
      {tone !== null && <Mark tone={tone} label={t('accounts:limit.share', { share: formatShare(share) })} />}
      <Name text={account.name} full={account.id} among="account" className="type-strong" />
    </span>
  );
}

function ofJetStream(id: Resource | 'apiRequests' | 'apiErrors', unit: Unit = 'count') {
  return figureColumn(fields[id], ({ jetStream }: AccountUsage) => (jetStream === null ? 0 : jetStream[id]), unit);
}

/** The limit is for each stream, so it is only mentioned when a stream is near it. */
function ConsumersCell({ account: { jetStream } }: { readonly account: AccountUsage }) {
  const { t } = useTranslation();
  const used = jetStream === null ? 0 : jetStream.consumers;
  const gauge = fullestQuota(jetStream?.quotas ?? [], 'consumers')?.consumers;
  if (gauge === undefined || fullnessOf(shareOf(gauge)) === null) return <Figure value={used} />;
  const note = t('accounts:limit.oneStream', { share: formatShare(shareOf(gauge)) });
  return <GaugeCell used={used} gauge={gauge} unit="count" note={note} />;
}

function resourceColumn(t: Translate, id: Exclude<Resource, 'consumers'>, unit: Unit): Omit<AccountColumn, 'width'> {
  const column = ofJetStream(id, unit);
  const limitOf = ({ jetStream }: AccountUsage): Limit | null => {
    const limits = jetStream?.quotas.map((quota) => quota[id].limit) ?? [];
    if (limits.length === 1) return limits[0] ?? null;
    return limits.length > 0 && limits.every((limit) => limit === 'unlimited') ? 'unlimited' : null;
  };
  return {
    ...column,
    id,
    header: t(`accounts:column.${id}`),
    value: { ...column.value, [`max_${fields[id]}`]: limitOf },
    cell: (row) => {
      if (row.jetStream === null)
        return id === 'storage' ? <span className="text-text-3">{t('accounts:noJetStream')}</span> : column.cell(row);
      const { quotas, [id]: used } = row.jetStream;
      const isSplit = quotas.length > 1 || quotas.some(({ tier }) => tier !== null);
      if (!isSplit || limitOf(row) === 'unlimited') {
        const reserved = id === 'streams' || quotas[0] === undefined ? undefined : reservedGauge(quotas[0], id);
        const [whole, share] = [{ used, limit: limitOf(row) }, reserved ? shareOf(reserved) : null];
        const isReserved = fullnessOf(share) !== null && fullnessOf(shareOf(whole)) === null;
        const said = isReserved ? { note: t('accounts:limit.reserved', { share: formatShare(share) }) } : {};
        return <GaugeCell used={used} gauge={whole} unit={unit} reserved={reserved} {...said} />;
      }
      const fullest = fullestQuota(quotas, id);
      const gauge = fullest?.[id] ?? { used, limit: null };
      const isUnknown = quotas.some((quota) => quota[id].limit === null);
      const note =
        fullest === null
          ? t(isUnknown ? 'accounts:limit.unknown' : 'accounts:limit.several')
          : t('accounts:limit.fullest', {
              share: formatShare(shareOf(gauge)),
              quota: literal(fullest.tier ?? (fullest.domain || t('accounts:noDomain'))),
            });
      return <GaugeCell used={used} gauge={gauge} unit={unit} note={note} />;
    },
  };
}

function connectionColumn(
  t: Translate,
  id: 'connections' | 'leafNodes',
  of: (row: AccountUsage) => Gauge,
): AccountColumn {
  return {
    ...figureColumn(fields[id], (row: AccountUsage) => of(row).used),
    id,
    header: t(`accounts:column.${id}`),
    width: 'minmax(7.25rem, 0.8fr)',
    value: { [fields[id]]: (row) => of(row).used, [`max_${fields[id]}`]: (row) => of(row).limit },
    // Without operator mode this limit is unknown for every account, which the foot of the list says once.
    cell: (row) =>
      of(row).limit === null ? (
        <Figure value={of(row).used} />
      ) : (
        <GaugeCell used={of(row).used} gauge={of(row)} unit="count" />
      ),
  };
}

interface GaugeCellProps {
  readonly reserved?: Gauge | undefined;
  readonly used: Count | null;
  readonly gauge: Gauge;
  readonly unit: Unit;
  /** Replaces the limit. */
  readonly note?: string;
}

function GaugeCell({ used, gauge, unit, note, reserved }: GaugeCellProps) {
  const { t } = useTranslation();
  const after = note ?? limitText(t, gauge, unit);
  return (
    <span className="flex flex-col gap-px [&>[role=img]]:h-[3px]" title={`${formatAmount(used, unit)} ${after}`}>
      <span className="truncate">
        <span className={inkOf(gauge)}>
          <Figure value={used} unit={unit} />
        </span>{' '}
        <span className="type-small text-text-3">{after}</span>
      </span>
      <GaugeBar gauge={gauge} reserved={reserved} />
    </span>
  );
}

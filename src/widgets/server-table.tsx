import { clsx } from 'clsx';
import { useMemo, type ReactNode } from 'react';
import { approximate, type Count, type Limit } from '../domain/base/count';
import type { MessageRate, ServerModel } from '../domain/cluster/model/cluster-model';
import { isInService } from '../domain/cluster/model/presence';
import { isNearlyFull } from '../domain/cluster/model/storage';
import { compareNames } from '../lib/compare-names';
import { Bar } from '../ui/bar';
import type { Column, Sort } from '../ui/data-table/column';
import { DataTable } from '../ui/data-table/data-table';
import { formatClock, joinFacts } from '../ui/locale';
import { Mark } from '../ui/mark';
import { useTranslation, type Translate } from '../ui/translate';
import { Crown } from './crown';
import { serverAttributes } from './data-attributes';
import { formatBytes, formatCount, formatRateParts, unknownText, type FormattedValue } from './format';
import { comparableRateKind } from './message-rate';
import { Name } from './name';
import { PresenceLabel, presenceTextClass } from './presence';
import { provenanceLabel } from './provenance';
import { Quantity } from './quantity';
import { reportColumns } from './server-report';
import { Status } from './status';

export interface ServerTableProps {
  readonly servers: readonly ServerModel[];
  readonly hrefOf: (server: ServerModel) => string;
  readonly sort?: Sort | null;
  readonly onSort?: (sort: Sort) => void;
  /** `report`: each server's contents and API requests, as in the `nats` CLI's report. */
  readonly view?: 'health' | 'report';
  readonly empty: ReactNode;
}

/**
 * Lists servers with their contents and load. One that is not responding keeps its last values, hatched and with their
 * time.
 */
export function ServerTable({ servers, hrefOf, sort, onSort, view = 'health', empty }: ServerTableProps) {
  const { t } = useTranslation();
  const common = commonVersion(servers);
  const counted = comparableRateKind(servers);
  const joined = new Set(servers.map(({ cluster }) => cluster)).size > 1;
  const columns = useMemo(() => {
    const named = [nameColumn(t), ...(joined ? [clusterColumn(t)] : [])];
    return [...named, ...(view === 'report' ? reportColumns(t) : healthColumns(t, common, counted))];
  }, [t, common, counted, joined, view]);
  const rows = useMemo(() => servers.toSorted((a, b) => compareNames(a.name, b.name)), [servers]);
  return (
    <DataTable
      label={t('servers:title')}
      rows={rows}
      columns={columns}
      rowKey={(server) => server.name}
      rowHref={hrefOf}
      rowTone={(server) => (server.presence.kind === 'answering' ? 'normal' : 'silent')}
      rowData={(server) => ({ 'data-testid': 'server-row', ...serverAttributes(server) })}
      {...(onSort === undefined ? {} : { onSort, sort: sort ?? null })}
      empty={empty}
    />
  );
}

/** Returns the most common version. Other versions are flagged. */
function commonVersion(servers: readonly ServerModel[]): string | null {
  const counts = new Map<string, number>();
  for (const { version } of servers) if (version !== null) counts.set(version, (counts.get(version) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}

function clusterColumn(t: Translate): Column<ServerModel> {
  const textOf = ({ cluster }: ServerModel) => cluster ?? unknownText;
  return {
    id: 'cluster',
    header: t('servers:cluster'),
    width: 'minmax(5rem, 0.7fr)',
    priority: 2,
    compare: (a, b) => compareNames(textOf(a), textOf(b)),
    cell: (server) => <Name text={textOf(server)} className="type-mono text-text-2" />,
  };
}

function nameColumn(t: Translate): Column<ServerModel> {
  return {
    id: 'server',
    header: t('servers:server'),
    width: 'minmax(13rem, 3fr)',
    compare: (a, b) => compareNames(a.name, b.name),
    cell: (server) => (
      <span className="flex min-w-0 items-center gap-2">
        <Mark tone={server.mark} label={t(`model:mark.${server.mark}`)} />
        <span className={clsx('type-strong truncate', !isInService(server.presence) && 'max-w-1/2 shrink-0')}>
          <Name text={server.name} />
        </span>
        {server.metaRole === 'leader' && <Crown />}
        {!isInService(server.presence) && (
          <span className={clsx('truncate', presenceTextClass(server.presence))}>
            <PresenceLabel presence={server.presence} />
          </span>
        )}
      </span>
    ),
  };
}

function healthColumns(
  t: Translate,
  common: string | null,
  counted: keyof MessageRate,
): readonly Column<ServerModel>[] {
  const rateOf = ({ messageRate }: ServerModel) => messageRate?.[counted] ?? null;
  return [
    {
      id: 'version',
      header: t('servers:version'),
      width: 'minmax(5rem, 1fr)',
      priority: 3,
      cell: (server) => <Version version={server.version} common={common} />,
    },
    {
      id: 'tags',
      header: t('servers:tags'),
      width: 'minmax(5rem, 1fr)',
      priority: 3,
      isOptional: true,
      cell: (server) => <Name text={server.tags.join(' ')} className="type-mono text-text-3" />,
    },
    {
      id: 'leads',
      header: t('servers:leads'),
      width: '5rem',
      align: 'end',
      first: 'descending',
      priority: 2,
      compare: (a, b) => (a.leads ?? -1) - (b.leads ?? -1),
      cell: (server) => <Shares server={server} count={server.leads} />,
    },
    {
      id: 'copies',
      header: t('servers:copies'),
      width: '5.5rem',
      align: 'end',
      first: 'descending',
      priority: 2,
      compare: (a, b) => (a.replicaCount ?? -1) - (b.replicaCount ?? -1),
      cell: (server) => <Shares server={server} count={server.replicaCount} />,
    },
    {
      id: 'only',
      header: t('servers:onlyCopies'),
      width: '7rem',
      align: 'end',
      first: 'descending',
      priority: 3,
      isOptional: true,
      compare: (a, b) => (a.singleReplicaCount ?? -1) - (b.singleReplicaCount ?? -1),
      cell: (server) => <Shares server={server} count={server.singleReplicaCount} />,
    },
    {
      id: 'storage',
      header: t('servers:storage'),
      width: 'minmax(10.5rem, 2fr)',
      priority: 3,
      cell: (server) => <Storage server={server} />,
    },
    {
      id: 'cpu',
      header: t('servers:cpu'),
      width: '4rem',
      align: 'end',
      priority: 3,
      compare: (a, b) => (a.load?.cpu ?? -1) - (b.load?.cpu ?? -1),
      cell: (server) => <Load server={server} reading={cpuOf(server)} />,
    },
    {
      id: 'rate',
      header: t(`servers:rate.${counted}`),
      width: counted === 'all' ? '10rem' : '8rem',
      align: 'end',
      priority: 3,
      compare: (a, b) => (rateOf(a) ?? -1) - (rateOf(b) ?? -1),
      cell: (server) => <Load server={server} reading={formatRateParts(rateOf(server), '')} />,
    },
  ];
}

/** An uncommon version gets a mark, not just a colour. */
function Version({ version, common }: { readonly version: string | null; readonly common: string | null }) {
  const { t } = useTranslation();
  const differs = version !== null && version !== common;
  return (
    <span className="flex min-w-0 items-center gap-1.5" title={differs ? t('servers:differs') : undefined}>
      <Name
        text={version ?? unknownText}
        className={differs ? 'type-mono truncate text-warn-ink' : 'type-mono truncate text-text-2'}
      />
      {differs && <Mark tone="warn" size={10} label={t('servers:differs')} />}
    </span>
  );
}

/**
 * The streams that a server reports leading or holding. For one that has never responded, a lower bound from the other
 * servers' reports.
 */
function Shares({ server, count }: { readonly server: ServerModel; readonly count: number | null }) {
  const { t } = useTranslation();
  const value = sharesOf(server, count);
  const isStale = server.presence.kind !== 'answering';
  const at = value === unknownText ? null : server.totalsAt;
  return (
    <Quantity
      reading={{ value, unit: '', exact: value }}
      provenance={provenanceLabel(t, { by: server.name, at, isStale })}
    />
  );
}

function sharesOf({ presence }: Pick<ServerModel, 'presence'>, count: number | null): string {
  if (presence.kind !== 'neverHeard' || count === null) return formatCount(count);
  return count === 0 ? unknownText : `≥ ${formatCount(count)}`;
}

/** Load is a momentary value, so it is hidden for a server that is not responding. */
function Load({ server, reading }: { readonly server: ServerModel; readonly reading: FormattedValue }) {
  const { t } = useTranslation();
  if (server.presence.kind !== 'answering') return unknownText;
  return <Quantity reading={reading} provenance={provenanceLabel(t, { by: server.name, at: server.loadAt })} />;
}

function cpuOf({ load }: ServerModel): FormattedValue {
  const value = load === null ? unknownText : `${formatCount(Math.round(load.cpu))}%`;
  return { value, unit: '', exact: value };
}

function Storage({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const { totals, totalsAt } = server;
  if (totals === null || totalsAt === null) return <Status mark="unknown" word={t('model:mark.unknown')} />;
  const used = formatBytes(totals.storage);
  if (server.presence.kind !== 'answering') return <>{t('servers:storageAt', { used, time: formatClock(totalsAt) })}</>;
  const label = describeUsage(t, totals.storage, totals.reservedStorage, totals.maxStorage);
  return (
    <span className="flex items-center gap-3" title={provenanceLabel(t, { by: server.name, at: totalsAt })}>
      <span className="w-20 shrink-0 text-text-2">{used}</span>
      <Bar
        label={label}
        used={approximate(totals.storage)}
        reserved={totals.reservedStorage === 'unlimited' ? null : approximate(totals.reservedStorage)}
        limit={totals.maxStorage === 'unlimited' ? null : approximate(totals.maxStorage)}
        isUsedUp={isNearlyFull(totals.storage, totals.maxStorage)}
      />
    </span>
  );
}

/** `1.2 GiB used · 4 GiB reserved · limit 10 GiB`. All values are bytes. */
export function describeUsage(t: Translate, used: Count, reserved: Limit, limit: Limit): string {
  return joinFacts([
    t('servers:usage.used', { bytes: formatBytes(used) }),
    reserved === 'unlimited'
      ? t('servers:usage.reservedUnlimited')
      : t('servers:usage.reserved', { bytes: formatBytes(reserved) }),
    limit === 'unlimited' ? t('servers:usage.unlimited') : t('servers:usage.limit', { bytes: formatBytes(limit) }),
  ]);
}

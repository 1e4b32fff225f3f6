import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { add, type Count } from '#domain/base/count.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { availableStreams, unavailableStreams } from '#domain/cluster/model/summary.ts';
import type { Trend, TrendLine } from '#domain/cluster/trends/trend.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import {
  formatBytes,
  formatBytesParts,
  formatCount,
  formatCountParts,
  formatRateParts,
  joinValueAndUnit,
  unknownText,
} from '#text/format.ts';
import { paths } from '#text/paths.ts';
import { highest } from '#ui/time-chart/geometry.ts';
import { Sparkline } from '#ui/time-chart/sparkline.tsx';
import { useTranslation } from '#ui/translate.ts';
import { forecastBasis, forecastText } from '#widgets/trends/forecast-text.ts';

interface TilesProps {
  readonly cluster: ClusterRow;
  readonly servers: readonly ServerModel[];
  readonly trend: Trend | null;
}

/** The four figures of a cluster, each with its history. */
export function Tiles({ cluster: { summary, link }, servers, trend }: TilesProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const { cpu, messages, rate, storage } = trend?.lines ?? {};
  const isLive = link === 'live';
  const responding = servers.filter(({ presence }) => presence.kind === 'answering').length;
  const up = isLive && servers.length > 0 ? responding : null;
  const isCounted = summary.reading === null;
  const now = formatRateParts(rate?.latest ?? null);
  const peak = Math.max(highest(rate?.values ?? []), rate?.latest ?? 0);
  const disk = diskOf(servers);
  const used = formatBytesParts(isLive ? (storage?.latest ?? disk.used) : null);
  const forecast = trend?.forecast ?? null;
  return (
    <div className="grid grid-cols-2 gap-x-6 gap-y-3 border-t border-line pt-3 @xl:grid-cols-4">
      <Tile
        id="servers"
        href={paths.servers(key)}
        label={t('servers:title')}
        note={cpu?.latest == null ? null : t('overview:tile.cpu', { percent: Math.round(cpu.latest) })}
        value={formatCount(up)}
        isShort={up !== null && up < summary.servers}
        unit={t('overview:tile.responding', { whole: summary.servers })}
        line={trend?.lines.responding}
      />
      <Tile
        id="streams"
        href={paths.streams(key)}
        label={t('streams:title')}
        note={
          messages?.latest == null
            ? null
            : t('overview:tile.stored', {
                count: messages.latest,
                messages: joinValueAndUnit(formatCountParts(messages.latest)),
              })
        }
        value={formatCount(isLive && isCounted ? availableStreams(summary) : null)}
        isShort={isLive && isCounted && unavailableStreams(summary) > 0}
        unit={t('overview:tile.available', { whole: isCounted ? summary.streams : unknownText })}
        line={trend?.lines.available}
      />
      <Tile
        id="rate"
        href={paths.streams(key, { sort: '-messageRate' })}
        label={t('streams:messages')}
        note={peak > 0 && t('overview:tile.peak', { rate: joinValueAndUnit(formatRateParts(peak, '')) })}
        value={now.value}
        unit={now.unit}
        line={rate}
      />
      <Tile
        id="storage"
        href={paths.streams(key, { sort: '-bytes' })}
        label={t('trends:lane.storage')}
        note={forecast && <span title={forecastBasis(t, forecast)}>{forecastText(t, forecast)}</span>}
        value={used.value}
        unit={
          disk.limit === null ? used.unit : t('overview:tile.of', { unit: used.unit, limit: formatBytes(disk.limit) })
        }
        line={storage}
      />
    </div>
  );
}

/** The file storage of all servers. `null`: unknown, or without a limit. */
function diskOf(servers: readonly ServerModel[]): { readonly used: Count | null; readonly limit: Count | null } {
  const reports = servers.flatMap(({ totals }) => totals ?? []);
  const limits = reports.flatMap(({ maxStorage }) => (maxStorage === 'unlimited' ? [] : [maxStorage]));
  if (reports.length === 0) return { used: null, limit: null };
  return {
    used: reports.map(({ storage }) => storage).reduce(add),
    limit: limits.length === reports.length ? limits.reduce(add) : null,
  };
}

interface TileProps {
  readonly id: string;
  readonly href: string;
  readonly label: string;
  /** Small, at the upper right. */
  readonly note: ReactNode;
  readonly value: string;
  /** Some are missing. */
  readonly isShort?: boolean;
  readonly unit: string;
  readonly line: TrendLine | undefined;
}

function Tile({ id, href, label, note, value, isShort = false, unit, line }: TileProps) {
  return (
    <a href={href} data-testid="tile" data-tile={id} className="group flex min-w-0 flex-col">
      <span className="flex flex-wrap items-baseline justify-between gap-x-2">
        <span className="type-label text-text-2 group-hover:underline">{label}</span>
        <span className="type-small text-text-3">{note}</span>
      </span>
      <span className="pb-1 text-text-2">
        <span className={clsx('type-figure mr-0.5', isShort ? 'text-crit-ink' : 'text-text')}>{value}</span> {unit}
      </span>
      <Sparkline values={line?.values ?? []} className="mt-auto h-[clamp(1.75rem,3.6*var(--vh),4rem)]" />
    </a>
  );
}

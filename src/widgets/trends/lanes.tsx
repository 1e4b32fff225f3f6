import type { ServerName } from '#domain/base/ids.ts';
import {
  asOfItsEnd,
  type TimeRange,
  type Trend,
  type TrendKind,
  type TrendMetric,
} from '#domain/cluster/trends/trend.ts';
import {
  formatAge,
  formatBytes,
  formatBytesParts,
  formatCountParts,
  formatRateParts,
  formatTallyParts,
  joinValueAndUnit,
  unknownText,
  type FormattedValue,
} from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatNumber } from '#text/locale.ts';
import { seriesShades, type Lane, type Layer, type Shade, type TimeAxis } from '#ui/time-chart/chart.ts';
import { evenEdges, highest, unknownPeriods } from '#ui/time-chart/geometry.ts';
import type { Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { seriesStyle } from './series-style.ts';
import { shownPeriod } from './trend-axis.ts';

type Unit = Pick<Lane, 'base' | 'format' | 'formatScale'>;

const rounded = (value: number | null) => (value === null ? null : Math.round(value));

/** A scale's values are round, so their decimals are noise: `20 k`, `2.5 GiB`. */
const trimmed = ({ value, unit, exact }: FormattedValue) =>
  joinValueAndUnit({ value: value.replace(/\.0+$|(?<=\.\d)0$/u, ''), unit, exact });

const countScale = (value: number) => trimmed(formatCountParts(value));
const formatPercent = (value: number | null) => (value === null ? unknownText : `${formatNumber(Math.round(value))}%`);

export const units = {
  rate: { base: 1000, format: (value) => joinValueAndUnit(formatRateParts(value, '')), formatScale: countScale },
  count: { base: 1000, format: (value) => joinValueAndUnit(formatTallyParts(rounded(value))), formatScale: countScale },
  bytes: {
    base: 1024,
    format: (value) => formatBytes(rounded(value)),
    formatScale: (value) => trimmed(formatBytesParts(rounded(value))),
  },
  percent: { base: 1000, format: formatPercent, formatScale: formatPercent },
} as const satisfies Record<string, Unit>;

/** Charts on their axis. */
interface Charts {
  readonly axis: TimeAxis;
  readonly lanes: readonly Lane[];
}

/** The charts of one subject, on an axis that goes no further than `to`. */
export function chartsOf(t: Translate, kind: TrendKind, trend: Trend, range: TimeRange, to: number): Charts {
  const count = trend.lines.rate?.values.length ?? 0;
  const axis = { ...shownPeriod(range, { from: trend.from, to }), edges: evenEdges(trend.from, trend.step, count) };
  const isPast = typeof range !== 'string' && range.to < trend.asOf;
  return { axis, lanes: lanesOf(t, kind, isPast ? asOfItsEnd(trend) : trend, axis) };
}

/** The charts of several servers in one, with a line for each. Their histories may differ in start and step. */
export function comparedLanes(
  t: Translate,
  trends: ReadonlyMap<ServerName, Trend>,
  range: TimeRange,
  to: number,
): Charts {
  const servers = [...trends.keys()];
  const charts = [...trends.values()].map((trend) => chartsOf(t, 'server', trend, range, to));
  const edges = [...new Set(charts.flatMap(({ axis }) => axis.edges))].sort((a, b) => a - b);
  const axis = { ...shownPeriod(range, { from: edges[0] ?? to, to }), edges };
  const lanes = (charts[0]?.lanes ?? []).map((lane, place): Lane => {
    const layers = [...trends].map(([server, { from, step }], index): Layer => {
      const { values = [], latest = null } = charts[index]?.lanes[place]?.layers[0] ?? {};
      return {
        id: server,
        label: literal(server),
        name: <Name text={server} among="server" />,
        ...seriesStyle(servers, index, servers),
        values: edges.slice(0, -1).map((at) => values[Math.floor((at - from) / step)] ?? null),
        latest,
      };
    });
    const known = edges.map((_, point) => (layers.some(({ values }) => values[point] != null) ? 0 : null));
    return { ...lane, layers, gaps: unknownPeriods(axis, known), isCompared: true, isMain: true };
  });
  return { axis, lanes };
}

/** In seconds. */
const timeUnits = [86_400, 3600, 60] as const;

/** Gives a lane of seconds the unit in which its scale has round values. */
function inTimeUnits(lane: Lane): Lane {
  const peak = highest(lane.layers.flatMap(({ values }) => values));
  const unit = timeUnits.find((length) => peak >= length) ?? 1;
  const scaled = (seconds: number | null) => (seconds === null ? null : seconds / unit);
  return {
    ...lane,
    layers: lane.layers.map((one) => ({ ...one, values: one.values.map(scaled), latest: scaled(one.latest) })),
    format: (value) => (value === null ? unknownText : value === 0 ? '0' : formatAge(value * unit * 1000)),
    formatScale: (value) => (value === 0 ? '0' : formatAge(value * unit * 1000)),
  };
}

/** Top to bottom. */
function lanesOf(t: Translate, kind: TrendKind, { lines, shares }: Trend, axis: TimeAxis): readonly Lane[] {
  const layer = (metric: TrendMetric, label: string, shade: Shade = 'quantity'): Layer => ({
    id: metric,
    label,
    shade,
    ...(lines[metric] ?? { values: [], latest: null }),
  });
  const lane = (
    metric: Exclude<TrendMetric, 'messages' | 'underReplicated' | 'available' | 'responding'>,
    unit: Unit,
    label: string,
  ): Lane => ({
    id: metric,
    title: t(`trends:lane.${metric}`),
    layers: [layer(metric, label)],
    gaps: unknownPeriods(axis, lines[metric]?.values ?? []),
    isMain: metric === 'rate',
    ...unit,
  });
  const split = (whole: Lane): Lane => {
    const layers = shares.map(({ name, ...line }, index): Layer => ({
      ...line,
      label: name === null ? t('trends:layer.others') : literal(name),
      name: name && <Name text={name} among={kind === 'cluster' ? 'account' : 'consumer'} />,
      shade: (name === null ? undefined : seriesShades[index]) ?? 'muted',
    }));
    return layers.length === 0 ? whole : { ...whole, layers };
  };
  const stored = lane('rate', units.rate, t('trends:layer.stored'));
  const backlog = lane('unprocessed', units.count, t('trends:layer.allConsumers'));
  const storage = (what: 'allServers' | 'allReplicas' | 'oneReplica' | 'onDisk') =>
    lane('storage', units.bytes, t(`trends:layer.${what}`));
  switch (kind) {
    case 'cluster': {
      const layers = [
        layer('underReplicated', t('trends:layer.underReplicated'), 'warn'),
        layer('unavailable', t('trends:layer.unavailable'), 'crit'),
      ];
      return [split(stored), backlog, storage('allServers'), { ...lane('unavailable', units.count, ''), layers }];
    }
    case 'account':
      return [stored, backlog, storage('allReplicas')];
    case 'server':
      return [
        lane('rate', units.rate, t('trends:layer.led')),
        lane('cpu', units.percent, t('trends:layer.ofCore')),
        lane('memory', units.bytes, t('trends:layer.process')),
        storage('onDisk'),
        lane('connections', units.count, t('trends:layer.open')),
      ];
    case 'stream':
      return [stored, split(backlog), storage('oneReplica')];
    case 'consumer':
      return [
        { ...lane('unprocessed', units.count, t('trends:layer.messages')), isMain: true },
        inTimeUnits(lane('behind', units.count, t('trends:layer.oldest'))),
        { ...lane('rate', units.rate, t('trends:layer.delivered')), isMain: false },
        lane('outstanding', units.count, t('trends:layer.messages')),
      ];
  }
}

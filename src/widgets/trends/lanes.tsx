import type { Trend, TrendKind, TrendMetric } from '#domain/cluster/trends/trend.ts';
import {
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
import { seriesShades, type Lane, type Layer, type Shade } from '#ui/time-chart/chart.ts';
import type { Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

type Unit = Pick<Lane, 'base' | 'format' | 'formatScale'>;

const rounded = (value: number | null) => (value === null ? null : Math.round(value));

/** A scale's values are round, so their decimals are noise: `20 k`, `2.5 GiB`. */
const trimmed = ({ value, unit, exact }: FormattedValue) =>
  joinValueAndUnit({ value: value.replace(/\.0+$|(?<=\.\d)0$/u, ''), unit, exact });

const countScale = (value: number) => trimmed(formatCountParts(value));
const formatPercent = (value: number | null) => (value === null ? unknownText : `${formatNumber(Math.round(value))}%`);

const units = {
  rate: { base: 1000, format: (value) => joinValueAndUnit(formatRateParts(value, '')), formatScale: countScale },
  count: { base: 1000, format: (value) => joinValueAndUnit(formatTallyParts(rounded(value))), formatScale: countScale },
  bytes: {
    base: 1024,
    format: (value) => formatBytes(rounded(value)),
    formatScale: (value) => trimmed(formatBytesParts(rounded(value))),
  },
  percent: { base: 1000, format: formatPercent, formatScale: formatPercent },
} as const satisfies Record<string, Unit>;

/** The charts of one subject, top to bottom. */
export function lanesOf(t: Translate, kind: TrendKind, { lines, shares }: Trend): readonly Lane[] {
  const layer = (metric: TrendMetric, label: string, shade: Shade = 'quantity'): Layer => ({
    id: metric,
    label,
    shade,
    ...(lines[metric] ?? { values: [], latest: null }),
  });
  const lane = (metric: Exclude<TrendMetric, 'messages' | 'underReplicated'>, unit: Unit, label: string): Lane => ({
    id: metric,
    title: t(`trends:lane.${metric}`),
    layers: [layer(metric, label)],
    total: lines[metric]?.values ?? [],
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
        { ...lane('rate', units.rate, t('trends:layer.delivered')), isMain: false },
        lane('outstanding', units.count, t('trends:layer.messages')),
      ];
  }
}

import type { DurationMs } from '#domain/base/time.ts';
import type { StorageForecast } from '#domain/cluster/trends/trend.ts';
import { formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#ui/translate.ts';

const hour = 3_600_000;
const day = 24 * hour;

/** An estimate has one unit: `40 s`, `3 min`, `5 h`, `9 days`, `11 weeks`. */
export function formatEstimate(t: Translate, ms: DurationMs): string {
  if (ms >= 21 * day) return t('trends:forecast.weeks', { count: Math.round(ms / (7 * day)) });
  if (ms >= day) return t('trends:forecast.days', { count: Math.round(ms / day) });
  if (ms < 2 * hour) return formatDuration(Math.max(Math.round(ms / 1000), 1) * 1000).replace(/\.0/u, '');
  return ms > day - hour / 2 ? t('trends:forecast.days', { count: 1 }) : formatDuration(Math.round(ms / hour) * hour);
}

/** `full in 11 weeks`. */
export function forecastText(t: Translate, forecast: StorageForecast): string {
  if (forecast.kind !== 'full') return t(`trends:forecast.${forecast.kind}`);
  if (forecast.in > 365 * day) return t('trends:forecast.distant');
  return t('trends:forecast.full', { time: formatEstimate(t, forecast.in) });
}

/** What the forecast rests on. */
export function forecastBasis(t: Translate, forecast: StorageForecast): string {
  const observed = formatDuration(forecast.observed);
  if (forecast.kind === 'bounded') return t('trends:forecast.boundedBasis');
  return forecast.kind !== 'full'
    ? t('trends:forecast.steadyBasis', { observed })
    : t('trends:forecast.basis', { observed, server: literal(forecast.server) });
}

import { trendSpans, type Trend } from '#domain/cluster/trends/trend.ts';
import { useTrend } from '#state/cluster/use-trends.ts';
import { formatClock } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';

/** The cluster's history over the last hour, or as far as it goes, and the words for that period. */
export function useClusterTrend(): { readonly trend: Trend | null; readonly period: string } {
  const { t } = useTranslation();
  const fine = useTrend('cluster', '', 'minutes');
  const hour = useTrend('cluster', '', 'hour');
  if (hour === null) return { trend: null, period: '' };
  const recorded = hour.asOf - hour.since;
  if (recorded >= trendSpans.hour.length) return { trend: hour, period: t('trends:last.hour') };
  const trend = recorded < trendSpans.minutes.length ? fine : hour;
  return { trend, period: t('wall:since', { time: formatClock(hour.since) }) };
}

import type { Trend, TrendRange } from '../../../domain/cluster/trends/trend';
import { useTrend } from '../../../state/use-trends';

/** The cluster's history over the last hour. While it covers little of that, the last ten minutes. */
export function useClusterTrend(): { readonly trend: Trend | null; readonly range: TrendRange } {
  const minutes = useTrend('cluster', '', 'minutes');
  const hour = useTrend('cluster', '', 'hour');
  const isYoung = minutes !== null && minutes.since > minutes.from;
  return isYoung ? { trend: minutes, range: 'minutes' } : { trend: hour, range: 'hour' };
}

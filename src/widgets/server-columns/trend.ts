import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { RowTrend, TimeRange } from '#domain/cluster/trends/trend.ts';
import { formatRateParts, joinValueAndUnit } from '#text/format.ts';
import type { Translate } from '#ui/translate.ts';
import { rateColumn, sparkColumn } from '#widgets/trends/trend-columns.tsx';
import type { ServerColumn } from './number-column.tsx';

/** Messages stored per second in the streams that each server leads, so that they add up to the cluster's rate. */
export function serverTrendColumns(
  t: Translate,
  trends: ReadonlyMap<string, RowTrend>,
  range: TimeRange,
): readonly ServerColumn[] {
  const trendOf = ({ name }: ServerModel) => trends.get(name);
  // The trend follows a few seconds after a server has stopped responding.
  const current = (server: ServerModel) => (isResponding(server.presence) ? trendOf(server) : undefined);
  return [
    {
      ...rateColumn(t('trends:column.storedRate'), current),
      total: (servers) => {
        const rates = servers.flatMap((server) => current(server)?.rate ?? []);
        return joinValueAndUnit(formatRateParts(rates.length === 0 ? null : rates.reduce((a, b) => a + b), ''));
      },
      value: { stored_per_second: (server) => current(server)?.rate ?? null },
    },
    sparkColumn(t, trendOf, { range, shadeOf: ({ presence }) => (isResponding(presence) ? 'quantity' : 'muted') }),
  ];
}

import { useMemo } from 'react';
import { arrange } from '#domain/cluster/placement/arrange.ts';
import { columnTotals, holdingsOf, skewed } from '#domain/cluster/placement/totals.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ShareBars } from '#widgets/placement/share-bars.tsx';
import { TotalsTable } from '#widgets/placement/totals-table.tsx';
import { NoRows } from './no-rows.tsx';
import { ToolbarSelect } from './toolbar-select.tsx';
import { useMeasures } from './use-measures.ts';
import type { ViewProps } from './view-props.ts';

/** Maximum names that fit in the sentence. */
const maxNamesShown = 6;

/** Compares each server's replicas and leaders with a fair share. */
export function BalanceView({ placement, values, set }: ViewProps) {
  const { rows, columns } = placement;
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const measures = useMeasures();
  const { BalanceActions } = useFlows();
  const { measure, filter } = values;
  const holdings = useMemo(() => {
    const shown = arrange(rows, { group: '', sort: 'name', descending: false, search: filter });
    return holdingsOf(shown.flatMap((one) => one.rows));
  }, [rows, filter]);
  const totals = useMemo(() => columnTotals(holdings, columns), [holdings, columns]);
  const off = skewed(totals, measure).map(({ column }) => literal(column.name));
  const more = off.length - maxNamesShown;
  return (
    <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
      <Panel
        title={t('placement:views.balance')}
        right={
          <ToolbarSelect
            label={t('placement:balance.of')}
            value={measure}
            options={measures.map((value) => ({ value, label: t(`placement:measure.${value}`) }))}
            onValue={(next) => set({ measure: next })}
          />
        }
      >
        <p className="mb-2" data-testid="placement-skew">
          {more > 0
            ? t('placement:balance.skewedMore', { servers: formatList(off.slice(0, maxNamesShown), 'comma'), more })
            : t('placement:balance.skewed', { count: off.length, servers: formatList(off) })}
        </p>
        <ShareBars totals={totals} measure={measure} hrefOf={({ name }) => paths.server(cluster, name)} />
        <p className="type-small mt-2 text-text-3">{t('placement:balance.average')}</p>
      </Panel>
      <Panel
        title={t('placement:balance.title')}
        right={BalanceActions === undefined ? undefined : <BalanceActions />}
        padding="none"
      >
        <TotalsTable
          totals={totals}
          shown={measures}
          hrefOf={({ name }) => paths.server(cluster, name)}
          empty={<NoRows placement={placement} set={set} />}
        />
        <p className="type-small border-t border-line px-3 py-2 text-text-3">
          {joinSentences([
            t('placement:balance.filtered'),
            measures.includes('reserved') ? t('placement:balance.wholeServer') : '',
          ])}
        </p>
      </Panel>
    </div>
  );
}

import { useMemo, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { stepsOf } from '#domain/cluster/lag/sample.ts';
import { sampledRanges, type TimeRange } from '#domain/cluster/trends/trend.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { RangeSwitch } from '#widgets/trends/range-switch.tsx';
import { lineLabel, type LineNaming } from './board-text.ts';
import { HistoryChart } from './history-chart.tsx';
import { windowOf } from './history-ranges.ts';
import { HistoryTable } from './history-table.tsx';

export interface HistoryPanelProps {
  readonly title: string;
  readonly meta?: ReactNode;
  readonly series: readonly LagSeries[];
  readonly isLoading: boolean;
  /** What tells the lines apart. `none`: no replica has lagged, and one line stands for all. */
  readonly namedBy: LineNaming;
  /** All servers of the cluster. Their order determines their colours. */
  readonly servers: readonly { readonly name: ServerName }[];
  /** When the console started observing, in ms since 1970; `null` before the first model. */
  readonly since: number | null;
  /** The model's time, in ms since 1970. Nothing is drawn after it. */
  readonly now: number;
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange | null) => void;
  readonly view: '' | 'table';
  readonly onView: (view: '' | 'table') => void;
  /** Shown below the chart: the start of the history and what is not kept. */
  readonly note: ReactNode;
}

/** Minimum time between redraws, in ms, so that the parts of one poll do not each redraw the chart. */
const throttleMs = 1_000;

/** Shows message lag over time as a chart or table. Gaps mark periods without data. */
export function HistoryPanel(props: HistoryPanelProps) {
  const { t } = useTranslation();
  const { title, meta, series, namedBy, servers, now, range, onRange, view, onView, note } = props;
  const throttled = useThrottled(
    useMemo(() => ({ series, namedBy, servers, now }), [series, namedBy, servers, now]),
    props.isLoading ? 0 : throttleMs,
  );
  const kept = windowOf(range, now, 'drawn');
  return (
    <Panel
      title={title}
      meta={meta}
      padding="none"
      right={
        <>
          <RangeSwitch range={range === 'weeks' ? 'day' : range} presets={sampledRanges} onRange={onRange} />
          <Segmented
            label={t('lag:history.view')}
            current={view}
            options={(['', 'table'] as const).map((id) => ({
              id,
              label: t(`lag:history.views.${id === '' ? 'chart' : id}`),
            }))}
            onChoose={onView}
          />
        </>
      }
    >
      {throttled.series.length === 0 && (props.isLoading || series.length > 0) ? (
        <Skeleton label={t('model:loading')} lines={5} className="p-3" />
      ) : series.length === 0 ? (
        <EmptyState title={t('lag:history.none')} />
      ) : kept.from >= Math.min(kept.to, now) ? (
        <EmptyState title={t('lag:history.notKept')} />
      ) : view === 'table' ? (
        <div role="region" aria-label={title} tabIndex={0} className="max-h-96 overflow-auto">
          <HistoryAsTable {...props} {...throttled} />
        </div>
      ) : (
        <div data-testid="lag-chart" className="pt-2">
          <HistoryChart {...throttled} since={props.since} range={range} onRange={onRange} />
          <div className="sr-only">
            <HistoryAsTable {...props} {...throttled} />
          </div>
        </div>
      )}
      <p className="type-small px-3 py-2 text-text-3">{note}</p>
    </Panel>
  );
}

function HistoryAsTable({ title, series, namedBy, now, range }: HistoryPanelProps) {
  const { t } = useTranslation();
  return useMemo(() => {
    const window = windowOf(range, now, 'listed');
    return (
      <HistoryTable
        caption={title}
        labels={series.map((one) => lineLabel(t, one, namedBy))}
        steps={series.map((one) => stepsOf(one, window))}
        window={window}
        until={now}
      />
    );
  }, [t, title, series, namedBy, range, now]);
}

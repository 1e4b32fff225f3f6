import { useMemo, useRef, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { gapsOf } from '#domain/cluster/lag/gaps.ts';
import type { LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { peakAndLatest, sampleSeries, stepsOf } from '#domain/cluster/lag/sample.ts';
import { sampledRanges, type TimeRange } from '#domain/cluster/trends/trend.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#text/translator.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { lazyComponent } from '#ui/lazy-component.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useDrag } from '#ui/time-chart/use-drag.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { useWidth } from '#ui/use-width.ts';
import { RangeSwitch } from '#widgets/trends/range-switch.tsx';
import { replicaLabel } from './board-text.ts';
import { axisMax, chartRows } from './chart-rows.ts';
import { chartHeight, plot } from './chart-size.ts';
import { GapStrips } from './gap-strips.tsx';
import { windowOf } from './history-ranges.ts';
import { HistoryTable } from './history-table.tsx';
import { SeriesLegend } from './series-legend.tsx';
import { seriesStyles } from './series-style.ts';

/** The chart library loads only when a chart is shown. */
const LagChart = lazyComponent(async () => (await import('./lag-chart.tsx')).LagChart, <ChartPlaceholder />);

function ChartPlaceholder() {
  const { t } = useTranslation();
  return <Skeleton label={t('model:loading')} lines={5} />;
}

export interface HistoryPanelProps {
  readonly title: string;
  readonly meta?: ReactNode;
  readonly series: readonly LagSeries[];
  readonly isLoading: boolean;
  readonly isOfOneStream?: boolean;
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
  const { title, meta, series, servers, now, range, onRange, view, onView, note } = props;
  const throttled = useThrottled(
    useMemo(() => ({ series, servers, now }), [series, servers, now]),
    throttleMs,
  );
  const kept = windowOf(range, now, 'drawn');
  return (
    <Panel title={title} meta={meta} padding="none">
      <div className="flex flex-wrap justify-between gap-x-4 gap-y-2 border-b border-line px-3 py-1.5">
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
      </div>
      {throttled.series.length === 0 && (props.isLoading || series.length > 0) ? (
        <ChartPlaceholder />
      ) : series.length === 0 ? (
        <EmptyState title={t('lag:history.none')} />
      ) : kept.from >= Math.min(kept.to, now) ? (
        <EmptyState title={t('lag:history.notKept')} />
      ) : view === 'table' ? (
        <div role="region" aria-label={title} tabIndex={0} className="max-h-96 overflow-auto">
          <HistoryAsTable {...props} {...throttled} />
        </div>
      ) : (
        <Drawing {...props} {...throttled} />
      )}
      <p className="type-small border-t border-line px-3 py-2 text-text-3">{note}</p>
    </Panel>
  );
}

function labelOf(t: Translate, series: LagSeries, isOfOneStream = false): string {
  return isOfOneStream ? literal(series.server) : replicaLabel(t, series);
}

function HistoryAsTable({ title, series, isOfOneStream, now, range }: HistoryPanelProps) {
  const { t } = useTranslation();
  return useMemo(() => {
    const window = windowOf(range, now, 'listed');
    return (
      <HistoryTable
        caption={title}
        labels={series.map((one) => labelOf(t, one, isOfOneStream))}
        steps={series.map((one) => stepsOf(one, window))}
        window={window}
        until={now}
      />
    );
  }, [t, title, series, isOfOneStream, range, now]);
}

function Drawing(props: HistoryPanelProps) {
  const { t } = useTranslation();
  const { series, isOfOneStream, servers, since, now, range } = props;
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame);
  const { rows, lines, strips, top, window } = useMemo(() => {
    const window = windowOf(range, now, 'drawn');
    const samples = sampleSeries(series, window).filter(({ from }) => from < now);
    const readings = series.map((_, index) => peakAndLatest(samples, index));
    const looks = seriesStyles(
      series.map(({ server }) => server),
      servers.map(({ name }) => name),
    );
    const drawn = series.flatMap((one, index) => {
      const [look, reading] = [looks[index], readings[index]];
      if (!look || !reading) return [];
      const line = {
        key: `${one.stream} ${one.server}`,
        label: labelOf(t, one, isOfOneStream),
        stream: isOfOneStream ? null : one.name,
        server: one.server,
        look,
        ...reading,
        kept: one.kept,
      };
      return [{ line, gaps: gapsOf(one, window, since ?? now, now) }];
    });
    return {
      rows: chartRows(samples, now),
      lines: drawn.map(({ line }) => line),
      strips: drawn.filter(({ gaps }) => gaps.length > 0),
      top: axisMax(Math.max(...readings.map(({ peak: highest }) => highest ?? 0))),
      window,
    };
  }, [t, series, isOfOneStream, servers, since, now, range]);
  const plotOf = () => ({
    left: (frame.current?.getBoundingClientRect().left ?? 0) + plot.left,
    width: width - plot.left - plot.right,
  });
  const drag = useDrag(window, plotOf, props.onRange);
  return (
    <div
      data-testid="lag-chart"
      className="relative grid grid-cols-1 gap-x-2 px-3 pt-2 pb-1 @3xl:grid-cols-[minmax(0,1fr)_17rem]"
    >
      <div ref={frame} className="relative min-w-0 select-none" style={{ minHeight: chartHeight }} {...drag.handlers}>
        {width > 0 && <LagChart rows={rows} lines={lines} window={window} top={top} width={width} />}
        {drag.selection}
        <GapStrips strips={strips} window={window} label={t('lag:history.unknownShort')} />
      </div>
      <SeriesLegend lines={lines} top={top} />
      <div className="sr-only">
        <HistoryAsTable {...props} />
      </div>
    </div>
  );
}

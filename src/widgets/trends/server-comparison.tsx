import { memo, useMemo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { TimeRange, Trend } from '#domain/cluster/trends/trend.ts';
import { Deferred } from '#ui/deferred.tsx';
import { TimeChart } from '#ui/time-chart/time-chart.tsx';
import { useTranslation } from '#ui/translate.ts';
import { comparedLanes } from './lanes.tsx';
import { useAxisEnd } from './trend-axis.ts';

interface ServerComparisonProps {
  readonly trends: ReadonlyMap<ServerName, Trend>;
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange | null) => void;
}

/** One chart for each figure, with a line for each server. */
export function ServerComparison(props: ServerComparisonProps) {
  return <Charts {...props} to={useAxisEnd(Math.max(...[...props.trends.values()].map(({ asOf }) => asOf)))} />;
}

const Charts = memo(function Charts({ trends, range, onRange, to }: ServerComparisonProps & { readonly to: number }) {
  const { t } = useTranslation();
  const { axis, lanes } = useMemo(() => comparedLanes(t, trends, range, to), [t, trends, range, to]);
  return (
    <div className="grid grid-cols-1 gap-x-4 gap-y-3 py-2 @4xl:grid-cols-2">
      {lanes.map((lane) => (
        <div key={lane.id} className="@container self-end odd:last:col-span-full">
          <Deferred>
            <TimeChart label={lane.title} axis={axis} lanes={[lane]} onPeriod={onRange} />
          </Deferred>
        </div>
      ))}
    </div>
  );
});

import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useServerTrends } from '#state/cluster/use-trends.ts';
import { useTimeRange } from '#state/use-time-range.ts';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { RangeSwitch } from '#widgets/trends/range-switch.tsx';
import { ServerComparison } from '#widgets/trends/server-comparison.tsx';
import { RecordingNote } from '#widgets/trends/trend-chart.tsx';

/** More lines cannot be told apart. */
const maxCompared = 10;

const serverNames: NameReaders<ServerModel> = { server: ({ name }) => name };

/** Compares the servers over time. `servers` are in the table's order, so that sorting it chooses among many. */
export function ComparisonPanel({ servers }: { readonly servers: readonly ServerModel[] }) {
  const { t } = useTranslation();
  const control = useTimeRange('hour');
  const compared = servers.slice(0, maxCompared).map(({ name }) => name);
  const trends = useServerTrends(
    compared.toSorted((a, b) => compareNames(a, b)),
    control.range,
  );
  const [first = null] = trends.values();
  return (
    <Panel
      title={t('trends:title')}
      meta={servers.length > maxCompared ? t('trends:firstRows', { rows: maxCompared }) : undefined}
      padding="none"
      right={
        <>
          <RecordingNote trend={first} range={control.range} />
          <RangeSwitch {...control} />
        </>
      }
    >
      {first === null ? (
        <Skeleton label={t('model:loading')} lines={9} className="p-3" />
      ) : (
        <NameScope rows={servers} names={serverNames}>
          <ServerComparison trends={trends} range={control.range} onRange={control.onRange} />
        </NameScope>
      )}
    </Panel>
  );
}

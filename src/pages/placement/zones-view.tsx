import { useCallback, useMemo } from 'react';
import { arrange } from '../../domain/cluster/placement/arrange';
import { spreadKinds, spreadOf, zoneChoices, zonesOf } from '../../domain/cluster/placement/zones';
import { mapInSteps } from '../../lib/steps';
import { useClusterKey } from '../../state/use-page-search';
import { formatCount } from '../../text/format';
import { literal } from '../../text/literal';
import { paths } from '../../text/paths';
import { EmptyState } from '../../ui/empty-state';
import { Panel } from '../../ui/panel';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { useSteps } from '../../ui/use-steps';
import { SpreadTable } from '../../widgets/placement/spread-table';
import { NoRows } from './no-rows';
import { ToolbarSelect } from './toolbar-select';
import { isLarge } from './use-placement';
import type { ViewProps } from './view-props';

/** Shows which streams would be lost with one zone. */
export function ZonesView({ placement, values, set }: ViewProps) {
  const { rows, servers } = placement;
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { filter, show } = values;
  const choices = useMemo(() => zoneChoices(servers), [servers]);
  const by = choices.find((choice) => choice === values.by) ?? choices[0];
  const zones = useMemo(() => zonesOf(servers, by ?? ''), [servers, by]);
  const judge = useCallback(
    function* () {
      const [all] = arrange(rows, { group: '', sort: 'name', descending: false, search: filter });
      return {
        zones,
        filter,
        spreads: yield* mapInSteps(all?.rows ?? [], (row) => ({ row, spread: spreadOf(row, zones) })),
      };
    },
    [rows, zones, filter],
  );
  const judged = useSteps(judge, isLarge(rows));
  const shown = useMemo(
    () => judged?.spreads.filter(({ spread }) => show === '' || spread.kind === show) ?? [],
    [judged, show],
  );
  if (by === undefined)
    return (
      <div className="rounded-panel border border-line bg-panel">
        <EmptyState title={t('placement:zones.noTags')}>{t('placement:zones.noTagsBody')}</EmptyState>
      </div>
    );
  if (judged === null || (judged.spreads.length === 0 && judged.filter !== filter))
    return <Skeleton label={t('model:loading')} lines={12} />;
  const { spreads } = judged;
  const counted = (kind: (typeof spreadKinds)[number]) => spreads.filter(({ spread }) => spread.kind === kind).length;
  return (
    <>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <ToolbarSelect
          label={t('placement:zones.by')}
          value={by}
          options={choices.map((value) => ({ value, label: literal(value) }))}
          onValue={(value) => set({ by: value })}
        />
        <ToolbarSelect
          label={t('placement:zones.show')}
          value={show}
          options={[
            { value: '' as const, label: t('placement:zones.kinds.all', { streams: spreads.length }) },
            ...spreadKinds.map((value) => ({
              value,
              label: t(`placement:zones.kinds.${value}`, { streams: counted(value) }),
            })),
          ]}
          onValue={(value) => set({ show: value })}
        />
      </div>
      <Panel title={t('streams:title')} meta={formatCount(shown.length)} padding="none" className="min-h-0 flex-1">
        <SpreadTable
          spreads={shown}
          zones={judged.zones}
          hrefOf={({ stream }) => paths.stream(cluster, stream)}
          empty={<NoRows placement={placement} set={set} />}
        />
      </Panel>
    </>
  );
}

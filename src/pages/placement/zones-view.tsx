import { useCallback, useMemo } from 'react';
import { arrange } from '#domain/cluster/placement/arrange.ts';
import { spreadKinds, spreadOf, zoneChoices, zonesOf } from '#domain/cluster/placement/zones.ts';
import { mapInSteps } from '#lib/steps.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSteps } from '#ui/use-steps.ts';
import { SpreadTable } from '#widgets/placement/spread-table.tsx';
import { NoRows } from './no-rows.tsx';
import { ToolbarSelect } from './toolbar-select.tsx';
import { isLarge } from './use-placement.ts';
import type { ViewProps } from './view-props.ts';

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
      <div className="bleed">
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

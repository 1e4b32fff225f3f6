import { useCallback, useMemo, useRef, useState } from 'react';
import { streamPlace, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { Arranger } from '#domain/cluster/placement/arrange.ts';
import type { PlacementColumn } from '#domain/cluster/placement/columns.ts';
import { placementCsv } from '#domain/cluster/placement/csv.ts';
import { maxHeat } from '#domain/cluster/placement/heat.ts';
import { columnTotals, holdingsOf } from '#domain/cluster/placement/totals.ts';
import { useConsumers } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { ZonePicks } from '#widgets/failure-impact/zone-picks.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { createHoverStore } from '#widgets/placement/cell-ref.ts';
import { Legend } from '#widgets/placement/legend.tsx';
import { Matrix, type MatrixHandle } from '#widgets/placement/matrix.tsx';
import { ShareBars } from '#widgets/placement/share-bars.tsx';
import { CellPanel } from './cell-panel.tsx';
import { encodeCellRef, parseCellRef, streamOf, streamText } from './cell-url-param.ts';
import { NoRows } from './no-rows.tsx';
import { groupingOf, sortingOf, zoomOf } from './placement-search.ts';
import { PlacementToolbar } from './placement-toolbar.tsx';
import { useDebouncedParam } from './use-debounced-param.ts';
import { useMeasures } from './use-measures.ts';
import type { ViewProps } from './view-props.ts';

const consumerNames: NameReaders<ConsumerModel> = { consumer: ({ name }) => name };

/** The matrix, next to the selected cell's details and the leader distribution. */
export function MatrixView({ placement, values, set, chosen, choose }: ViewProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const measures = useMeasures();
  const { rows, columns, rateOf } = placement;
  const { filter, heat } = values;
  const group = useHasOneAccount() && values.group === 'account' ? '' : groupingOf(values.group);
  const { sort, descending } = sortingOf(values.sort);
  const [arranger] = useState(() => new Arranger());
  const groups = useMemo(
    () => arranger.arrange(rows, { group, sort, descending, search: filter }),
    [arranger, rows, group, sort, descending, filter],
  );
  const shown = useMemo(() => groups.flatMap((one) => one.rows), [groups]);
  const holdings = useMemo(() => holdingsOf(shown), [shown]);
  const totals = useMemo(() => columnTotals(holdings, columns), [holdings, columns]);
  const maxHeatValue = useMemo(() => maxHeat(shown, heat, rateOf), [shown, heat, rateOf]);

  const [spot, select] = useDebouncedParam(values.at, parseCellRef, encodeCellRef, (at) => set({ at }));
  const [zoom, zoomTo] = useDebouncedParam(values.zoom, zoomOf, String, (text) => set({ zoom: zoomOf(text) }));
  const [pointing] = useState(createHoverStore);
  const opened = streamOf(values.consumers);
  const consumers = useConsumers(opened);
  const expanded = useMemo(
    () => (opened === null ? null : { stream: opened, consumers: consumers.rows }),
    [opened, consumers.rows],
  );
  const expand = useCallback(
    (stream: StreamKey) => set({ consumers: stream === opened ? '' : streamText(stream) }),
    [set, opened],
  );
  const hrefOf = useCallback(({ name }: PlacementColumn) => paths.server(cluster, name), [cluster]);

  const matrix = useRef<MatrixHandle>(null);
  const [undrawn, setUndrawn] = useState(false);
  const savePng = async () => {
    const picture = (await matrix.current?.toPng()) ?? null;
    setUndrawn(picture === null);
    if (picture !== null) saveFile(picture, `placement-${cluster}.png`);
  };
  const saveCsv = () => {
    saveFile(new Blob([placementCsv(shown, columns)], { type: 'text/csv' }), `placement-${cluster}.csv`);
  };

  const toggle = useCallback(
    (server: ServerName) => {
      const rest = [...chosen].filter((name) => name !== server);
      choose(chosen.has(server) ? rest : [...rest, server]);
    },
    [chosen, choose],
  );

  return (
    <>
      <PlacementToolbar
        values={values}
        set={set}
        zoom={zoom}
        onZoom={zoomTo}
        onPng={() => void savePng()}
        onCsv={saveCsv}
      />
      {undrawn && <Notice tone="unknown" title={t('placement:noImage')} announce />}
      <div className="grid flex-1 grid-rows-[minmax(26rem,1fr)_auto] gap-x-8 gap-y-4 @4xl:min-h-0 @4xl:grid-cols-[minmax(0,1fr)_20rem] @4xl:grid-rows-[minmax(0,1fr)]">
        <div className="flex min-h-0 min-w-0 flex-col gap-2">
          <div className="flex min-h-0 flex-1 flex-col rounded-panel border border-line bg-panel">
            <ZonePicks servers={placement.servers} chosen={chosen} onChoose={choose} />
            {shown.length === 0 ? (
              <NoRows placement={placement} set={set} />
            ) : (
              <NameScope rows={consumers.rows} names={consumerNames}>
                <Matrix
                  label={t('placement:matrix')}
                  groups={groups}
                  group={group}
                  columns={columns}
                  expanded={expanded}
                  heat={heat}
                  maxHeat={maxHeatValue}
                  rateOf={rateOf}
                  zoom={zoom}
                  selected={spot}
                  chosen={chosen}
                  totals={totals}
                  measures={measures}
                  pointing={pointing}
                  onSelect={select}
                  onOpen={({ stream }) => location.assign(paths.stream(cluster, streamPlace(stream)))}
                  onExpand={expand}
                  onChoose={toggle}
                  onZoom={zoomTo}
                  handle={matrix}
                />
              </NameScope>
            )}
          </div>
          <div className="flex flex-wrap items-center gap-x-4">
            <Legend heat={heat} peak={maxHeatValue} />
            {filter !== '' && (
              <span className="type-small ml-auto text-text-2">{t('placement:shown', { count: shown.length })}</span>
            )}
          </div>
        </div>
        <div className="flex min-w-0 flex-col gap-4 @4xl:overflow-y-auto">
          <CellPanel placement={placement} pointing={pointing} selected={spot} expanded={expanded} onExpand={expand} />
          <Panel title={t('placement:measure.leaders')}>
            <ShareBars totals={totals} measure="leaders" hrefOf={hrefOf} />
          </Panel>
        </div>
      </div>
    </>
  );
}

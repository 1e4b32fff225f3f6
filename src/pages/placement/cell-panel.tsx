import { memo } from 'react';
import type { StreamKey } from '#domain/base/ids.ts';
import { consumerCells } from '#domain/cluster/placement/cell.ts';
import { explain } from '#domain/cluster/placement/explain.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FailureImpactLink } from '#widgets/failure-impact/failure-impact-link.tsx';
import { useHoveredCell, type HoverStore, type MatrixCellRef } from '#widgets/placement/cell-ref.ts';
import { ExplanationPanel } from '#widgets/placement/explanation-panel.tsx';
import type { Expanded } from '#widgets/placement/matrix-lines.ts';
import type { Placement } from './use-placement.ts';

interface CellPanelProps {
  readonly placement: Placement;
  readonly pointing: HoverStore;
  readonly selected: MatrixCellRef | null;
  readonly expanded: Expanded | null;
  readonly onExpand: (stream: StreamKey) => void;
}

/** Describes the hovered cell, or else the selected one. */
export const CellPanel = memo(function CellPanel(props: CellPanelProps) {
  const { placement, pointing, selected, expanded, onExpand } = props;
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { ReplicaActions } = useFlows();
  const spot = useHoveredCell(pointing) ?? selected;
  const row = spot === null ? undefined : placement.rows.find(({ stream }) => stream.key === spot.stream);
  if (spot === null || row === undefined) return null;
  const isOpen = expanded?.stream === spot.stream;
  const model = isOpen ? expanded.consumers.find(({ name }) => name === spot.consumer) : undefined;
  const consumer =
    model === undefined
      ? null
      : { model, cell: consumerCells(model).find(({ server }) => server === spot.server) ?? null };
  const count = row.stream.consumers?.count ?? null;
  return (
    <ExplanationPanel
      explanation={explain(row, spot.server, placement.context)}
      consumer={consumer}
      context={placement.context}
      streamHref={paths.stream(cluster, row.stream)}
      serverHref={paths.server(cluster, spot.server)}
    >
      <ButtonLink size="small" href={paths.stream(cluster, row.stream)}>
        {t('placement:openStream')}
      </ButtonLink>
      <Button
        size="small"
        aria-expanded={isOpen}
        onClick={() => onExpand(spot.stream)}
        {...(count === 0 && !isOpen ? { refused: t('placement:showConsumers', { count }) } : {})}
      >
        {isOpen
          ? t('placement:hideConsumers')
          : count === null
            ? t('placement:showConsumersAny')
            : t('placement:showConsumers', { count })}
      </Button>
      <FailureImpactLink href={paths.whatIf(cluster, [spot.server])} />
      {ReplicaActions !== undefined && (
        <ReplicaActions stream={row.stream} server={spot.server} consumer={consumer?.model ?? null} />
      )}
    </ExplanationPanel>
  );
});

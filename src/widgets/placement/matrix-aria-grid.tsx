import { memo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { PlacementCell } from '#domain/cluster/placement/cell.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { isAt, type MatrixCellRef } from './cell-ref.ts';
import type { MatrixLine } from './matrix-lines.ts';
import type { MatrixLabels } from './matrix-text.ts';

export interface MatrixAriaGridProps {
  readonly lines: readonly MatrixLine[];
  /** The zero-based index of the first line. */
  readonly first: number;
  /** The servers, in column order. */
  readonly servers: readonly ServerName[];
  readonly selected: MatrixCellRef | null;
  readonly texts: MatrixLabels;
  /** The element ID of the selected cell. */
  readonly activeId: string;
}

/** Renders the visible lines as an ARIA grid, for screen readers and tests. Empty cells are omitted. */
export const MatrixAriaGrid = memo(function MatrixTwin(props: MatrixAriaGridProps) {
  const { lines, first, servers, selected, texts, activeId } = props;
  const { t } = useTranslation();
  return (
    <div role="rowgroup">
      <div role="row" aria-rowindex={1}>
        <span role="columnheader">{t('placement:stream')}</span>
        {servers.map((name) => (
          <span role="columnheader" key={name}>
            <Name text={name} />
          </span>
        ))}
        <span role="columnheader">{t('placement:tolerance')}</span>
      </div>
      {lines.map((line, index) =>
        line.kind === 'group' ? (
          <div role="row" key={`group ${line.group.key}`} aria-rowindex={first + index + 2}>
            <span role="rowheader">{texts.group(line.group)}</span>
          </div>
        ) : (
          <AriaRow
            key={line.kind === 'stream' ? line.row.stream.key : `${line.row.stream.key}\n${line.consumer.name}`}
            row={line.row}
            consumer={line.kind === 'consumer' ? line.consumer : null}
            cells={line.cells}
            number={first + index}
            servers={servers}
            active={isAt(line, selected) ? (selected?.server ?? null) : null}
            texts={texts}
            activeId={activeId}
          />
        ),
      )}
    </div>
  );
});

/** Takes the line's parts, because the line itself is a new object after each poll. */
interface AriaRowProps {
  readonly row: PlacementRow;
  readonly consumer: ConsumerModel | null;
  readonly cells: readonly PlacementCell[];
  readonly number: number;
  readonly servers: readonly ServerName[];
  readonly active: string | null;
  readonly texts: MatrixLabels;
  readonly activeId: string;
}

const AriaRow = memo(function TwinRow(props: AriaRowProps) {
  const { row, consumer, cells, number, servers, active, texts, activeId } = props;
  const { stream, survival } = row;
  const isStream = consumer === null;
  const marks = { 'data-account': stream.accountName, 'data-stream': stream.name };
  return (
    <div
      role="row"
      aria-rowindex={number + 2}
      data-testid={isStream ? 'placement-row' : 'placement-consumer'}
      {...marks}
      data-consumer={consumer?.name}
      data-survives={survival.kind === 'losses' ? survival.more : survival.kind}
      data-state={stream.mark}
    >
      <span role="rowheader" aria-colindex={1}>
        <Name text={consumer?.name ?? stream.name} />
      </span>
      {servers.map((name, column) => {
        const cell = cells.find(({ server }) => server === name);
        if (cell === undefined && active !== name) return null;
        return (
          <span
            role="gridcell"
            key={name}
            id={active === name ? activeId : undefined}
            aria-selected={active === name}
            aria-colindex={column + 2}
            data-testid={isStream ? 'placement-cell' : 'placement-consumer-cell'}
            {...marks}
            data-server={name}
            data-state={cell?.state ?? 'empty'}
            data-messages-behind={messagesBehind(cell)}
            data-as-of={cell?.replica?.asOf ?? undefined}
          >
            <CellLabel server={name} cell={cell} />
          </span>
        );
      })}
      {isStream && (
        <span role="gridcell" aria-colindex={servers.length + 2}>
          {texts.survival(survival, false)}
        </span>
      )}
    </div>
  );
});

function messagesBehind(cell: PlacementCell | undefined): string | undefined {
  const store = cell?.replica?.store;
  return store?.kind === 'behind' ? String(store.messages) : undefined;
}

function CellLabel({ server, cell }: { readonly server: string; readonly cell: PlacementCell | undefined }) {
  const { t } = useTranslation();
  return withLabel(literal(server), t(`placement:state.${cell?.state ?? 'empty'}`));
}

import {
  useEffect,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type Ref,
} from 'react';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { Grouping, RowGroup } from '#domain/cluster/placement/arrange.ts';
import type { PlacementColumn } from '#domain/cluster/placement/columns.ts';
import type { Heat, RateOf } from '#domain/cluster/placement/heat.ts';
import type { ColumnTotals, Measure } from '#domain/cluster/placement/totals.ts';
import { literal } from '#text/literal.ts';
import { useListEntry } from '#ui/data-table/use-list-entry.ts';
import { useTranslation } from '#ui/translate.ts';
import { widthInCharacters } from '#widgets/text-width.ts';
import { cellRefOn, hoverCell, isAt, isSameCell, type HoverStore, type MatrixCellRef } from './cell-ref.ts';
import { MatrixAriaGrid } from './matrix-aria-grid.tsx';
import { CellCodes } from './matrix-codes.ts';
import { MatrixDrawing, renderMatrixPng } from './matrix-drawing.ts';
import { footRow, MatrixFoot } from './matrix-foot.tsx';
import { columnAt, geometry as geometryOf, longestOf } from './matrix-geometry.ts';
import { MatrixHead } from './matrix-head.tsx';
import { cellAfterKey, zoomAfterKey } from './matrix-keys.ts';
import { headsOf, layOutLines, lineAt, linesOf, type Expanded, type Zoom } from './matrix-lines.ts';
import { useMatrixLabels } from './use-matrix-labels.ts';
import { usePalette } from './use-palette.ts';
import { useSize } from './use-size.ts';
import { useZoomWheel } from './use-zoom-wheel.ts';

export interface MatrixProps {
  readonly label: string;
  readonly groups: readonly RowGroup[];
  readonly group: Grouping;
  readonly columns: readonly PlacementColumn[];
  /** The stream whose consumers are listed below it. */
  readonly expanded: Expanded | null;
  readonly heat: Heat;
  /** The largest {@link heat} value among the cells. */
  readonly maxHeat: number;
  readonly rateOf: RateOf;
  readonly zoom: Zoom;
  readonly selected: MatrixCellRef | null;
  readonly chosen: ReadonlySet<ServerName>;
  readonly totals: readonly ColumnTotals[];
  readonly measures: readonly Measure[];
  readonly pointing: HoverStore;
  readonly onSelect: (spot: MatrixCellRef | null) => void;
  readonly onOpen: (spot: MatrixCellRef) => void;
  readonly onExpand: (stream: StreamKey) => void;
  readonly onChoose: (server: ServerName) => void;
  readonly onZoom: (zoom: Zoom) => void;
  readonly handle?: Ref<MatrixHandle>;
}

export interface MatrixHandle {
  /** Renders the whole matrix as a PNG; `null` if the browser cannot draw. */
  readonly toPng: () => Promise<Blob | null>;
}

/** Maximum lines in the accessible grid. At a low zoom, more are visible than anyone would read. */
const maxAriaLines = 100;
/** Delay after the last scroll or zoom, in ms. */
const settleDelayMs = 120;

/**
 * Returns the column names as an array that stays identical while they do not change. The column objects change
 * whenever their server reports.
 */
function useServers(columns: readonly PlacementColumn[]): readonly ServerName[] {
  const names = columns.map(({ name }) => name);
  const text = JSON.stringify(names);
  // `text` identifies the list of names.
  // oxlint-disable-next-line react-hooks/exhaustive-deps
  return useMemo(() => names, [text]);
}

/** Scrolls the headers and totals with the cells. */
function moveColumns(scroller: HTMLElement, scrollLeft: number): void {
  const offset = `translateX(${-scrollLeft}px)`;
  for (const moved of scroller.querySelectorAll<HTMLElement>('[data-columns]'))
    if (moved.style.transform !== offset) moved.style.transform = offset;
}

/** Draws streams against servers on one canvas that stays smooth with 10,000 streams. Arrow keys move between cells. */
export function Matrix(props: MatrixProps) {
  const { groups, group, columns, expanded, heat, maxHeat: maxValue, rateOf, zoom, selected, chosen, pointing } = props;
  const { t } = useTranslation();
  const scroller = useRef<HTMLDivElement>(null);
  const grid = useRef<HTMLDivElement>(null);
  useListEntry(grid, true);
  const canvas = useRef<HTMLCanvasElement>(null);
  const drawing = useRef<MatrixDrawing | null>(null);
  const anchor = useRef<{ readonly line: number; readonly y: number } | null>(null);
  const size = useSize(scroller);
  const palette = usePalette();
  const activeId = useId();

  const texts = useMatrixLabels(group, heat, rateOf);
  const servers = useServers(columns);
  const longest = Math.max(0, ...servers.map(widthInCharacters));
  const geometry = useMemo(
    () => geometryOf(size.width, columns.length, longest, longestOf(texts.siblings)),
    [size.width, columns.length, longest, texts.siblings],
  );
  const headed = group !== '';
  const lines = useMemo(() => linesOf(groups, headed, expanded), [groups, headed, expanded]);
  const heads = useMemo(() => headsOf(lines), [lines]);
  // Including its border.
  const head = geometry.headHeight + 1;
  const short = size.height < 480 || size.width < 600;
  const measures = useMemo(() => (short ? props.measures.slice(0, 2) : props.measures), [short, props.measures]);
  const foot = measures.length * footRow + 1;
  const viewHeight = Math.max(0, size.height - head - foot);
  const layout = useMemo(() => layOutLines(lines, heads, zoom, viewHeight), [lines, heads, zoom, viewHeight]);
  const codes = useMemo(
    () => new CellCodes(lines, servers, heat, maxValue, rateOf),
    [lines, servers, heat, maxValue, rateOf],
  );
  const scene = useMemo(
    () => (palette === null ? null : { layout, codes, geometry, palette }),
    [layout, codes, geometry, palette],
  );
  const line = useMemo(() => lines.findIndex((one) => isAt(one, selected)), [lines, selected]);
  const marks = useMemo(() => {
    const at = new Map(servers.map((name, index) => [name, index]));
    return {
      column: selected === null ? -1 : (at.get(selected.server) ?? -1),
      chosen: new Set([...chosen].flatMap((name) => at.get(name) ?? [])),
    };
  }, [servers, selected, chosen]);
  // The others that are in sight follow once the size is known.
  const [range, setRange] = useState({ first: 0, last: 9 });
  const inSight = useMemo(() => lines.slice(range.first, range.last + 1), [lines, range]);

  const hover = useRef(-1);
  const look = () => {
    const element = scroller.current;
    if (element === null) return;
    const { scrollTop, scrollLeft } = element;
    moveColumns(element, scrollLeft);
    const scale = devicePixelRatio;
    const view = { scrollTop, scrollLeft, height: viewHeight, scale, line, hoverLine: hover.current, ...marks };
    drawing.current?.look(view);
  };
  const settle = () => {
    const top = scroller.current?.scrollTop ?? 0;
    const first = Math.max(lineAt(layout.tops, top), 0);
    const last = Math.min(lineAt(layout.tops, top + viewHeight), first + maxAriaLines - 1);
    setRange((before) => (before.first === first && before.last === last ? before : { first, last }));
  };
  // Updating the accessible grid for lines that only scroll past would cost more than drawing them.
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const settleSoon = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(settle, settleDelayMs);
  };

  useLayoutEffect(() => {
    const element = canvas.current;
    if (element === null) return;
    drawing.current = new MatrixDrawing(element);
    return () => drawing.current?.stop();
  }, []);
  // Keep the line under the pointer in place while zooming.
  useLayoutEffect(() => {
    const [element, kept] = [scroller.current, anchor.current];
    anchor.current = null;
    if (element !== null && kept !== null) element.scrollTop = (layout.tops[kept.line] ?? 0) - kept.y;
  }, [layout.rowHeight, layout.tops]);
  useLayoutEffect(() => {
    if (scene !== null) drawing.current?.show(scene, texts);
    look();
    settleSoon();
    // `look` and `settleSoon` read the values listed here.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [scene, texts, marks, line, viewHeight]);

  const onScroll = () => {
    look();
    settleSoon();
  };

  const spotAt = (event: { readonly clientX: number; readonly clientY: number }) => {
    const box = canvas.current?.getBoundingClientRect();
    const element = scroller.current;
    if (box === undefined || element === null) return { number: -1, y: 0, spot: null, onCell: false };
    const [x, y] = [event.clientX - box.left, event.clientY - box.top];
    const inside = y >= 0 && y < viewHeight && y + element.scrollTop < (layout.tops.at(-1) ?? 0);
    const number = inside ? lineAt(layout.tops, y + element.scrollTop) : -1;
    const column = columns[columnAt(geometry, x, element.scrollLeft)];
    const server = column?.name ?? (x < geometry.left ? selected?.server : undefined) ?? columns[0]?.name;
    return { number, y, spot: cellRefOn(lines[number], server), onCell: column !== undefined };
  };
  const zoomTo = (next: Zoom, line: number, y: number) => {
    if (next === zoom) return;
    anchor.current = { line, y };
    props.onZoom(next);
  };
  const zoomAround = (next: Zoom) => {
    const top = scroller.current?.scrollTop ?? 0;
    const middle = line >= 0 ? line : lineAt(layout.tops, top + viewHeight / 2);
    zoomTo(next, middle, Math.min(Math.max((layout.tops[middle] ?? 0) - top, 0), viewHeight - 24));
  };
  useZoomWheel(scroller, (key, at) => {
    const { number } = spotAt(at);
    const next = zoomAfterKey(key, zoom);
    if (next !== null && number >= 0)
      zoomTo(next, number, (layout.tops[number] ?? 0) - (scroller.current?.scrollTop ?? 0));
  });

  const reveal = (number: number, column: number) => {
    const element = scroller.current;
    if (element === null) return;
    const [top, bottom] = [layout.tops[number] ?? 0, layout.tops[number + 1] ?? 0];
    if (top < element.scrollTop) element.scrollTop = top - (number === 1 ? top : 0);
    else if (bottom > element.scrollTop + viewHeight) element.scrollTop = bottom - viewHeight;
    const [x, end] = [column * geometry.columnWidth, (column + 1) * geometry.columnWidth];
    if (x < element.scrollLeft) element.scrollLeft = x;
    else if (end > element.scrollLeft + geometry.cellsWidth) element.scrollLeft = end - geometry.cellsWidth;
  };
  // A URL may select a cell far down the list.
  const revealed = useRef<MatrixCellRef | null>(null);
  useEffect(() => {
    if (line < 0 || viewHeight === 0 || isSameCell(revealed.current, selected)) return;
    revealed.current = selected;
    reveal(line, marks.column);
  });

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    const zoomed = zoomAfterKey(event.key, zoom);
    if (zoomed !== null) zoomAround(zoomed);
    else if (event.key === 'Enter' && selected !== null) props.onOpen(selected);
    else if ((event.key === ' ' || event.key === 'e') && selected !== null) props.onExpand(selected.stream);
    else if (event.key === 's' && selected !== null) props.onChoose(selected.server);
    else if (event.key === 'Escape') props.onSelect(null);
    else {
      const page = Math.max(1, Math.floor(viewHeight / Math.max(layout.rowHeight, 1)) - 1);
      const next = cellAfterKey(event.key, lines, columns, line, marks.column, page);
      if (next === null) return;
      const spot = cellRefOn(lines[next.line], columns[next.column]?.name);
      if (spot !== null) props.onSelect(spot);
    }
    event.preventDefault();
  };

  useImperativeHandle(props.handle, () => ({
    toPng: async () => {
      if (scene === null) return null;
      const heads = columns.map(({ name }) => literal(name));
      return renderMatrixPng(scene, texts, heads, devicePixelRatio);
    },
  }));

  return (
    <div ref={scroller} onScroll={onScroll} className="relative min-h-0 flex-1 overflow-auto overscroll-x-none">
      <div
        style={{
          width: geometry.width + geometry.scrollWidth,
          minHeight: (layout.tops.at(-1) ?? 0) + head + foot,
        }}
      >
        <div className="sticky top-0 left-0 z-10 border-b border-line bg-panel" style={{ width: geometry.width }}>
          <MatrixHead geometry={geometry} columns={columns} chosen={chosen} onChoose={props.onChoose} />
        </div>
        <div
          ref={grid}
          role="grid"
          data-list=""
          tabIndex={0}
          aria-label={props.label}
          aria-description={t('placement:keys')}
          aria-rowcount={lines.length + 1}
          aria-colcount={columns.length + 2}
          aria-activedescendant={line < range.first || line > range.last ? undefined : activeId}
          data-testid="placement-matrix"
          data-zoom={zoom}
          className="sticky left-0 focus-visible:focus-ring-inset"
          style={{ top: head, width: geometry.width, height: viewHeight }}
          onKeyDown={onKeyDown}
          onPointerMove={(event) => {
            const { number, spot, onCell } = spotAt(event);
            hoverCell(pointing, onCell ? spot : null);
            if (hover.current === number) return;
            hover.current = number;
            look();
          }}
          onPointerLeave={() => {
            hoverCell(pointing, null);
            hover.current = -1;
            look();
          }}
          onClick={(event) => {
            const { spot } = spotAt(event);
            if (spot !== null) props.onSelect(spot);
          }}
          onDoubleClick={() => selected !== null && props.onOpen(selected)}
        >
          <canvas ref={canvas} aria-hidden className="block" style={{ width: geometry.width, height: viewHeight }} />
          <div className="sr-only">
            <MatrixAriaGrid
              lines={inSight}
              first={range.first}
              servers={servers}
              selected={selected}
              texts={texts}
              activeId={activeId}
            />
          </div>
        </div>
        <div className="sticky left-0" style={{ width: geometry.width, top: head + viewHeight }}>
          <MatrixFoot geometry={geometry} totals={props.totals} shown={measures} />
        </div>
      </div>
    </div>
  );
}

import type { RowGroup } from '#domain/cluster/placement/arrange.ts';
import type { PlacementCell } from '#domain/cluster/placement/cell.ts';
import type { FaultTolerance, PlacementRow } from '#domain/cluster/placement/row.ts';
import type { Siblings } from '#lib/names/siblings.ts';
import { formatCount, formatCountParts, joinValueAndUnit } from '#text/format.ts';
import { CanvasTextWriter } from './canvas-text.ts';
import { stateOf } from './matrix-codes.ts';
import { headsWithin, lineAt, textRow, type MatrixLine } from './matrix-lines.ts';
import { fillOf, type MatrixViewport, type Scene } from './matrix-pixels.ts';

/** The localised texts drawn on the canvas. */
export interface MatrixLabels {
  readonly siblings: Readonly<Record<'stream' | 'consumer', Siblings>>;
  /** `null` if a row need not name its account: there is only one, or its group does. */
  readonly accounts: Siblings | null;
  readonly cell: (cell: PlacementCell) => string;
  readonly group: (group: RowGroup) => string;
  readonly survival: (survival: FaultTolerance, short: boolean) => string;
  /** A cell's heat map value; `null` if unknown. */
  readonly value: ((row: PlacementRow, cell: PlacementCell) => string | null) | null;
}

const sans = '"IBM Plex Sans Variable", system-ui, sans-serif';
/** Minimum column widths for labels and for a crown, in px. */
const minLabelColumnWidth = 58;
const crownColumn = 22;

/** Draws names, numbers and labels over the visible cells. */
export function drawText(
  context: CanvasRenderingContext2D,
  scene: Scene,
  view: MatrixViewport,
  texts: MatrixLabels,
): void {
  const { tops, lines, rowHeight } = scene.layout;
  const first = lineAt(tops, view.scrollTop);
  if (first < 0) return;
  const last = lineAt(tops, view.scrollTop + view.height);
  const pen = new CanvasTextWriter(context);
  context.textBaseline = 'middle';
  const middleOf = (index: number) => ((tops[index] ?? 0) + (tops[index + 1] ?? 0)) / 2 - view.scrollTop;
  for (const index of headsWithin(scene.layout, first, last)) {
    const line = lines[index];
    if (line?.kind === 'group' && tops[index] !== tops[index + 1])
      groupHead(pen, line.group, middleOf(index), scene, texts);
  }
  if (rowHeight < textRow) return;
  for (let index = first; index <= last; index += 1) {
    const line = lines[index];
    if (line === undefined || line.kind === 'group') continue;
    drawNames(pen, line, middleOf(index), scene, texts);
    drawCells(pen, index, line, middleOf(index), scene, view, texts);
    drawSurvival(pen, line, middleOf(index), scene, texts);
  }
}

function groupHead(
  pen: CanvasTextWriter,
  group: RowGroup,
  middle: number,
  { palette, layout }: Scene,
  texts: MatrixLabels,
): void {
  const { context } = pen;
  const size = layout.rowHeight >= textRow ? 13 : 11;
  context.textAlign = 'left';
  pen.use(`500 ${size}px ${sans}`);
  context.fillStyle = palette.text.css;
  const text = texts.group(group);
  context.fillText(text, 12, middle);
  const after = 12 + pen.width(text) + 8;
  pen.use(`400 ${size}px ${sans}`);
  context.fillStyle = palette['text-3'].css;
  context.fillText(formatCount(group.rows.length), after, middle);
}

function drawNames(
  pen: CanvasTextWriter,
  line: Exclude<MatrixLine, { kind: 'group' }>,
  middle: number,
  { geometry, palette, layout }: Scene,
  { siblings, accounts }: MatrixLabels,
): void {
  const { context } = pen;
  const size = layout.rowHeight >= 20 ? 13 : 11;
  const isStream = line.kind === 'stream';
  const indent = (geometry.left < 190 ? 8 : 20) + (isStream ? 0 : 14);
  const messages = geometry.showsMessages ? 104 : 0;
  const { stream } = line.row;
  const replicas = isStream ? (stream.configuredReplicas === null ? '' : `R${stream.configuredReplicas}`) : '';
  context.textAlign = 'left';
  pen.use(`400 ${size}px ${sans}`);
  const replicasWidth = geometry.left < 190 ? 0 : 26;
  const room = geometry.left - indent - messages - replicasWidth - 8;
  const account = isStream && accounts !== null ? `${pen.name(stream.accountName, accounts, room / 3)} / ` : '';
  const name =
    account + pen.name(isStream ? stream.name : line.consumer.name, siblings[line.kind], room - pen.width(account));
  context.fillStyle = palette[isStream ? 'text' : 'text-2'].css;
  context.fillText(name, indent, middle);
  context.fillStyle = palette['text-3'].css;
  if (replicasWidth > 0) context.fillText(replicas, indent + pen.width(name) + 6, middle);
  if (messages === 0) return;
  const number = isStream ? (stream.state?.messages ?? null) : line.consumer.pending;
  context.textAlign = 'right';
  context.fillStyle = palette[isStream && stream.source === 'reported' ? 'text-2' : 'text-3'].css;
  context.fillText(formatCount(number), geometry.left - 16, middle);
}

function drawCells(
  pen: CanvasTextWriter,
  index: number,
  line: Exclude<MatrixLine, { kind: 'group' }>,
  middle: number,
  { geometry, palette, codes, layout }: Scene,
  view: MatrixViewport,
  texts: MatrixLabels,
): void {
  const { context } = pen;
  const { columnWidth, left, cellsWidth } = geometry;
  if (columnWidth < crownColumn) return;
  const size = layout.rowHeight >= 20 ? 11 : 10;
  const start = codes.starts[index] ?? 0;
  context.textAlign = 'left';
  line.cells.forEach((cell, at) => {
    const place = start + at;
    if (place >= (codes.starts[index + 1] ?? 0)) return;
    const x = left + (codes.columns[place] ?? 0) * columnWidth - view.scrollLeft;
    if (x + columnWidth <= left || x >= left + cellsWidth || x < left) return;
    const code = codes.codes[place] ?? 0;
    const state = stateOf(code);
    const fill = fillOf(code);
    const ink = fill === null ? (cell.only ? palette['crit-ink'].css : palette['text-3'].css) : palette[fill].on;
    context.fillStyle = state === 'pending' || state === 'missing' ? palette['text-2'].css : ink;
    const leads = state === 'leader';
    if (leads) crown(context, x + (columnWidth < minLabelColumnWidth ? columnWidth / 2 - 4.5 : 9), middle - 4);
    if (columnWidth < minLabelColumnWidth) return;
    const value = texts.value === null || line.kind === 'consumer' ? null : texts.value(line.row, cell);
    const text = value ?? cellText(cell, texts);
    if (text === '') return;
    pen.use(`400 ${size}px ${sans}`);
    context.fillText(pen.cut(text, columnWidth - (leads ? 30 : 16)), x + (leads ? 23 : 9), middle + 0.5);
  });
}

/** A lagging replica shows its lag, a healthy follower nothing, and any other replica its state. */
function cellText(cell: PlacementCell, texts: MatrixLabels): string {
  const store = cell.replica?.store;
  if ((cell.state === 'catchingUp' || cell.state === 'behind') && store?.kind === 'behind')
    return joinValueAndUnit(formatCountParts(store.messages));
  return texts.cell(cell);
}

function drawSurvival(
  pen: CanvasTextWriter,
  line: Exclude<MatrixLine, { kind: 'group' }>,
  middle: number,
  { geometry, palette, layout }: Scene,
  texts: MatrixLabels,
): void {
  const { context } = pen;
  if (line.kind === 'consumer') return;
  const { survival } = line.row;
  const short = geometry.right < 100;
  const size = layout.rowHeight >= 20 ? (short ? 12 : 13) : 11;
  const x = geometry.left + geometry.cellsWidth;
  context.textAlign = 'left';
  pen.use(`400 ${size}px ${sans}`);
  context.fillStyle = palette[survivalInk(survival, line.row.cells.length)].css;
  context.fillText(pen.cut(texts.survival(survival, short), geometry.right - 14), x + 10, middle);
}

function survivalInk(survival: FaultTolerance, replicaCount: number) {
  if (survival.kind === 'unreachable' || survival.kind === 'noQuorum') return 'crit-ink';
  if (survival.kind === 'unknown') return 'text-3';
  return survival.more === 0 && (survival.reduced || replicaCount === 1) ? 'warn-ink' : 'text-2';
}

/** 9 px wide and 8 px high. */
function crown(context: CanvasRenderingContext2D, x: number, y: number): void {
  context.beginPath();
  context.moveTo(x, y + 1);
  context.lineTo(x + 2.5, y + 3.5);
  context.lineTo(x + 4.5, y);
  context.lineTo(x + 6.5, y + 3.5);
  context.lineTo(x + 9, y + 1);
  context.lineTo(x + 8, y + 7.5);
  context.lineTo(x + 1, y + 7.5);
  context.closePath();
  context.fill();
}

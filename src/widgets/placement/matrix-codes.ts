import type { ServerName } from '#domain/base/ids.ts';
import { cellStates, type CellState, type PlacementCell } from '#domain/cluster/placement/cell.ts';
import { heatLevel, heatOf, type Heat, type RateOf } from '#domain/cluster/placement/heat.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import type { MatrixLine } from './matrix-lines.ts';

const stateCode: ReadonlyMap<CellState, number> = new Map(cellStates.map((state, index) => [state, index]));
/** Column index of a server without a column: beyond every edge. */
const noColumn = 0xffff;

/**
 * All cells packed into typed arrays, so that thousands can be drawn per frame. The cells of line `n` run from
 * `starts[n]` to `starts[n + 1]`. They are filled in on first draw, since most are never seen.
 */
export class CellCodes {
  readonly starts: Uint32Array;
  readonly columns: Uint16Array;
  /** The state in the low four bits and the heat in the next three (0 if off or unknown, otherwise level + 1). */
  readonly codes: Uint8Array;
  /** Catch-up progress out of 255; 0 if unknown. */
  readonly shares: Uint8Array;
  readonly #lines: readonly MatrixLine[];
  readonly #index: ReadonlyMap<ServerName, number>;
  /** `null` if the heat map is off. */
  readonly #levelOf: ((row: PlacementRow, cell: PlacementCell) => number) | null;
  readonly #filled: Uint8Array;

  constructor(
    lines: readonly MatrixLine[],
    servers: readonly ServerName[],
    heat: Heat,
    maxHeat: number,
    rateOf: RateOf,
  ) {
    this.#lines = lines;
    this.#index = new Map(servers.map((name, at) => [name, at]));
    const levelOf = (row: PlacementRow, cell: PlacementCell) => {
      const value = heatOf(row, cell, heat, rateOf);
      return value === null ? 0 : heatLevel(value, maxHeat) + 1;
    };
    this.#levelOf = heat === 'role' ? null : levelOf;
    this.#filled = new Uint8Array(lines.length);
    this.starts = new Uint32Array(lines.length + 1);
    let size = 0;
    lines.forEach((line, number) => {
      if (line.kind !== 'group') size += line.cells.length;
      this.starts[number + 1] = size;
    });
    this.columns = new Uint16Array(size);
    this.codes = new Uint8Array(size);
    this.shares = new Uint8Array(size);
  }

  /** Prepares lines `first` to `last` for drawing. */
  fill(first: number, last: number): void {
    for (let number = first; number <= last; number += 1) {
      const line = this.#lines[number];
      if (line === undefined || line.kind === 'group' || this.#filled[number] === 1) continue;
      this.#filled[number] = 1;
      let at = this.starts[number] ?? 0;
      for (const cell of line.cells) {
        const level = this.#levelOf === null || line.kind === 'consumer' ? 0 : this.#levelOf(line.row, cell);
        this.columns[at] = this.#index.get(cell.server) ?? noColumn;
        this.codes[at] = (stateCode.get(cell.state) ?? 0) | (level << 4);
        this.shares[at] = cell.state === 'catchingUp' ? shareOf(cell) : 0;
        at += 1;
      }
    }
  }
}

function shareOf({ replica }: PlacementCell): number {
  return replica?.store.kind === 'behind' ? Math.round((replica.store.catchUp?.share ?? 0) * 255) : 0;
}

export function stateOf(code: number): CellState {
  return cellStates[code & 15] ?? 'unknown';
}

/** Returns the heat level from 0 to 5; `null` if off or unknown. */
export function levelOf(code: number): number | null {
  return code >> 4 === 0 ? null : (code >> 4) - 1;
}

import { mapInSteps, type Steps } from '#lib/steps.ts';
import { add, type Count } from '#domain/base/count.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { replicaBytes } from '#domain/cluster/model/replica-size.ts';
import { streamCells, type NameOf, type PlacementCell, type UnreadServers } from './cell.ts';
import { naturalKey } from './natural-key.ts';

/** How many more of a stream's servers can fail before it stops accepting writes. */
export type FaultTolerance =
  /** `reduced`: the stream is already degraded. */
  | { readonly kind: 'losses'; readonly more: number; readonly reduced: boolean }
  | { readonly kind: 'noQuorum' }
  | { readonly kind: 'unreachable' }
  | { readonly kind: 'unknown' };

/** A stream in the matrix. Depends only on the stream's row, so it is rebuilt only when that changes. */
export interface PlacementRow {
  readonly stream: StreamModel;
  readonly cells: readonly PlacementCell[];
  readonly survival: FaultTolerance;
  /** The server that claims leadership. */
  readonly leader: ServerName | null;
  /** Total bytes across replicas, using last known values for unresponsive ones; `null` if none has reported, or one cannot be asked. */
  readonly bytes: Count | null;
  /** The natural sort key by account and name: `n2` before `n10`. */
  readonly order: string;
  /** The lower-case search text. */
  readonly text: string;
}

/** `before`: the stream's previous row, whose expensive parts are reused. */
export function placementRow(
  stream: StreamModel,
  unread: UnreadServers,
  before?: PlacementRow,
  nameOf?: NameOf,
): PlacementRow {
  const cells = streamCells(stream, unread, nameOf);
  const { leadership } = stream.group;
  const isNamed = before?.stream.accountName === stream.accountName;
  return {
    stream,
    cells,
    survival: faultToleranceOf(stream),
    leader: leadership.kind !== 'led' ? null : (nameOf?.(leadership.by) ?? leadership.by),
    bytes: bytesOf(cells),
    order: isNamed ? before.order : `${naturalKey(stream.accountName)}\n${naturalKey(stream.name)}\n${stream.domain}`,
    text: isNamed && sameServers(before.cells, cells) ? before.text : textOf(stream, cells),
  };
}

function textOf({ accountName, name }: StreamModel, cells: readonly PlacementCell[]): string {
  return `${accountName} ${name} ${cells.map(({ server }) => server).join(' ')}`.toLowerCase();
}

function sameServers(a: readonly PlacementCell[], b: readonly PlacementCell[]): boolean {
  return a.length === b.length && a.every(({ server }, at) => server === b[at]?.server);
}

function faultToleranceOf({ health, spare }: StreamModel): FaultTolerance {
  if (health === 'unreachable' || health === 'noQuorum') return { kind: health };
  return spare === null ? { kind: 'unknown' } : { kind: 'losses', more: spare, reduced: health === 'reduced' };
}

function bytesOf(cells: readonly PlacementCell[]): Count | null {
  if (cells.some(({ replica }) => replica?.byLeader)) return null;
  return cells.reduce<Count | null>((sum, { replica }) => {
    const own = (replica && replicaBytes(replica)) ?? undefined;
    return own === undefined ? sum : add(sum ?? 0, own);
  }, null);
}

/** Builds rows. Reuses the row of an unchanged stream, and the array if no stream changed. */
export class PlacementRowCache {
  #known: ReadonlyMap<StreamKey, PlacementRow> = new Map();
  #unread: UnreadServers = new Set();
  #streams: readonly StreamModel[] = [];
  #rows: readonly PlacementRow[] = [];
  readonly #names = new Map<ServerName, ServerName>();

  *rows(streams: readonly StreamModel[], unread: UnreadServers): Steps<readonly PlacementRow[]> {
    const same = unread.size === this.#unread.size && [...unread].every((name) => this.#unread.has(name));
    if (same && streams === this.#streams) return this.#rows;
    const nameOf = (name: ServerName) => {
      const kept = this.#names.get(name) ?? name;
      if (kept === name) this.#names.set(name, name);
      return kept;
    };
    const before = this.#known;
    const made = new Map<StreamKey, PlacementRow>();
    const rows = yield* mapInSteps(streams, (stream) => {
      const known = before.get(stream.key);
      const row = same && known?.stream === stream ? known : placementRow(stream, unread, known, nameOf);
      made.set(stream.key, row);
      return row;
    });
    [this.#known, this.#unread, this.#streams, this.#rows] = [made, unread, streams, rows];
    return rows;
  }
}

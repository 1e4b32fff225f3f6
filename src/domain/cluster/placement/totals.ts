import { add, approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { replicaBytes } from '#domain/cluster/model/replica-size.ts';
import type { PlacementColumn } from './columns.ts';
import type { PlacementRow } from './row.ts';

/** One server's totals for the rows shown, and its self-reported totals. */
export interface ColumnTotals {
  readonly column: PlacementColumn;
  /** The values are current. Otherwise they are the last known ones, and are excluded from the fair share. */
  readonly responding: boolean;
  /** Stream replicas, including those being added; `null` if the server responds but has not reported them. */
  readonly copies: number | null;
  /** Streams that it claims to lead; `null` unless it responds. */
  readonly leaders: number | null;
  /** The total size of the replicas; `null` if one of them cannot be asked. */
  readonly bytes: Count | null;
  /** Replicated streams and consumers, including the meta group, as the server reports them. */
  readonly haAssets: number | null;
  /** Storage bytes reserved by accounts and streams, as the server reports them. */
  readonly reserved: Limit | null;
}

export const measures = ['copies', 'leaders', 'haAssets', 'bytes', 'reserved'] as const;
export type Measure = (typeof measures)[number];
/** Those that are counted from the streams. The others are reported by a server for all accounts together. */
export const streamMeasures: readonly Measure[] = ['copies', 'leaders', 'bytes'];

/** Each server's replicas, leaders and bytes for a set of rows. */
export type Holdings = ReadonlyMap<
  ServerName,
  { readonly copies: number; readonly leaders: number; readonly bytes: Count | null }
>;

/** Takes a few ms for 10,000 streams, and depends only on the rows. */
export function holdingsOf(rows: readonly PlacementRow[]): Holdings {
  const sums = new Map<ServerName, { copies: number; leaders: number; bytes: Count | null }>();
  const sumOf = (server: ServerName) => {
    const known = sums.get(server) ?? { ...nothing };
    sums.set(server, known);
    return known;
  };
  for (const { cells, leader } of rows) {
    for (const { server, replica } of cells) {
      const sum = sumOf(server);
      sum.copies += 1;
      if (replica?.byLeader) sum.bytes = null;
      else if (replica && sum.bytes !== null) sum.bytes = add(sum.bytes, replicaBytes(replica) ?? 0);
    }
    if (leader !== null) sumOf(leader).leaders += 1;
  }
  return sums;
}

const nothing = { copies: 0, leaders: 0, bytes: 0 } as const;

export function columnTotals(holdings: Holdings, columns: readonly PlacementColumn[]): readonly ColumnTotals[] {
  return columns.map((column) => {
    const { name, server } = column;
    const { copies: replicas, leaders, bytes } = holdings.get(name) ?? nothing;
    const responding = server?.presence.kind === 'answering';
    const read = !responding || server.replicaCount !== null;
    return {
      column,
      responding,
      copies: read ? replicas : null,
      leaders: responding && read ? leaders : null,
      bytes,
      haAssets: server?.totals?.haAssets ?? null,
      reserved: server?.totals?.reservedStorage ?? null,
    };
  });
}

/** A measure as a number, only for drawing and comparing; `null` if unknown. */
export function measured(totals: ColumnTotals, measure: Measure): number | null {
  const value = totals[measure];
  return value === null || value === 'unlimited' ? null : approximate(value);
}

export interface Skew {
  /** Each server's share under an even distribution. */
  readonly fair: number;
  readonly kind: 'even' | 'over' | 'under';
}

/** Smaller deviations are not worth reporting. */
const tolerance = 0.25;

/**
 * Each server's deviation from its fair share: the mean of the responding JetStream servers in its cluster. It must
 * exceed a quarter and, for counts, what chance would explain (one plus the square root). `null` if unknown, or if
 * there is no other server to compare with.
 */
export function skewOf(all: readonly ColumnTotals[], measure: Measure): readonly (Skew | null)[] {
  const shares = new Map<string, { sum: number; servers: number }>();
  const values = all.map((totals) => (shareable(totals) ? measured(totals, measure) : null));
  all.forEach(({ column }, index) => {
    const value = values[index] ?? null;
    if (value === null) return;
    const share = shares.get(placeOf(column)) ?? { sum: 0, servers: 0 };
    shares.set(placeOf(column), { sum: share.sum + value, servers: share.servers + 1 });
  });
  return all.map(({ column }, index) => {
    const value = values[index] ?? null;
    const share = shares.get(placeOf(column));
    if (value === null || share === undefined || share.servers < 2) return null;
    const fair = share.sum / share.servers;
    const counted = measure === 'bytes' || measure === 'reserved' ? 0 : 1 + Math.sqrt(fair);
    const off = Math.abs(value - fair) > Math.max(tolerance * fair, counted);
    return { fair, kind: off ? (value > fair ? 'over' : 'under') : 'even' };
  });
}

function shareable({ responding, column }: ColumnTotals): boolean {
  return responding && column.server?.jetstream !== false && column.server?.isDisabled !== true;
}

function placeOf({ server }: PlacementColumn): string {
  return `${server?.domain ?? ''}\n${server?.cluster ?? ''}`;
}

/** The servers that are well over or under their fair share, for the summary sentence. */
export function skewed(all: readonly ColumnTotals[], measure: Measure): readonly ColumnTotals[] {
  const skews = skewOf(all, measure);
  return all.filter((_, index) => {
    const kind = skews[index]?.kind;
    return kind === 'over' || kind === 'under';
  });
}

import { betweenServers, type ActivityRow } from '#domain/actions/audit/activity.ts';
import type { ActionName } from '#domain/actions/commands/action-name.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Damage } from '#domain/cluster/losses/compare.ts';
import type { DamageExplainer } from '#domain/cluster/losses/loss-watch.ts';
import { groupedOnce } from '#lib/grouped-once.ts';

/** A replica may report the old state for this long after a request (ms). */
const reportDelay: DurationMs = 3000;

const removals: readonly (ActionName | ActivityRow['kind'])[] = [
  'streamUpdate',
  'streamPurge',
  'streamPurged',
  'messageDelete',
  'messageDeleted',
];

const rowsAbout = groupedOnce(
  (activity: ReadonlyMap<string, ActivityRow>) => activity.values(),
  ({ place }) => (place?.kind === 'stream' ? place.stream : null),
);

/** Finds in the activity the requests that have removed a stream or its messages. */
export function explainingRequests(activity: ReadonlyMap<string, ActivityRow>): DamageExplainer {
  return (stream, damage, since) =>
    rowsAbout(activity, stream).some((row) => row.at >= since - reportDelay && explains(row, damage));
}

/** The servers that have received a replica of the stream since that time, at whoever's request. */
export function holdersSince(activity: ReadonlyMap<string, ActivityRow>, stream: StreamKey, since: number): string[] {
  return rowsAbout(activity, stream).flatMap(({ kind, at, to }) =>
    kind === 'streamMoved' && at >= since ? (to?.split(betweenServers) ?? []) : [],
  );
}

const consumerActions: readonly ActionName[] = ['consumerDelete', 'consumerReset'];

/**
 * Whether a request since that time has removed messages of the stream or, if one is given, has deleted or reset the
 * consumer. A move changes the stream's settings itself, so among such changes only one of a limit counts here.
 */
export function isLossRequested(
  activity: ReadonlyMap<string, ActivityRow>,
  consumer: ConsumerKey | null,
  stream: StreamKey,
  since: LocalMs,
): boolean {
  const isRecent = (row: ActivityRow) => row.at >= since && row.isPolled !== true;
  const rows = rowsAbout(activity, stream).filter(isRecent);
  if (rows.some((row) => explains(row, 'gone'))) return true;
  if (consumer === null) return rows.some((row) => explains(row, 'thinned') && !isHarmlessChange(row));
  return [...activity.values()].some((row) => {
    if (row.place?.kind !== 'consumer' || row.place.consumer !== consumer || !isRecent(row)) return false;
    return row.kind === 'action'
      ? consumerActions.includes(row.action)
      : row.kind === 'consumerDeleted' && row.client !== undefined;
  });
}

function isHarmlessChange(row: ActivityRow): boolean {
  if (row.kind === 'action') return row.action === 'streamUpdate';
  return row.kind === 'streamChanged' && row.changes?.some(({ field }) => field.startsWith('max_')) !== true;
}

function explains(row: ActivityRow, damage: Damage): boolean {
  if (row.kind === 'action' && (row.outcome === 'failed' || row.outcome === 'aborted')) return false;
  const what = row.kind === 'action' ? row.action : row.kind;
  // A server also announces the deletions that it decides by itself.
  if (what === 'streamDelete' || (what === 'streamDeleted' && row.client !== undefined)) return true;
  // Applications send the same settings again whenever they connect.
  const isChange = what === 'streamChanged' && row.changes !== undefined && row.changes.length > 0;
  return damage === 'thinned' && (isChange || removals.includes(what));
}

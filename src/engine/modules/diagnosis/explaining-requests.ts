import type { ActivityRow } from '../../../domain/actions/audit/activity';
import type { ActionName } from '../../../domain/actions/commands/action-name';
import type { DurationMs } from '../../../domain/base/time';
import type { Damage } from '../../../domain/cluster/losses/compare';
import type { DamageExplainer } from '../../../domain/cluster/losses/loss-watch';
import { groupedOnce } from '../../../lib/grouped-once';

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

function explains(row: ActivityRow, damage: Damage): boolean {
  if (row.kind === 'action' && (row.outcome === 'failed' || row.outcome === 'aborted')) return false;
  const what = row.kind === 'action' ? row.action : row.kind;
  // A server also announces the deletions that it decides by itself.
  if (what === 'streamDelete' || (what === 'streamDeleted' && row.client !== undefined)) return true;
  // Applications send the same settings again whenever they connect.
  const isChange = what === 'streamChanged' && row.changes !== undefined && row.changes.length > 0;
  return damage === 'thinned' && (isChange || removals.includes(what));
}

import type { AccountId } from '../domain/base/ids';
import type { LocalMs } from '../domain/base/time';
import type { ClusterModel, StreamModel } from '../domain/cluster/model/cluster-model';
import type { ActivityLog } from './activity-log';

/**
 * Lists the streams that were created after `since` or deleted, as far as two models show it. For accounts whose
 * advisories do not arrive.
 */
export function listPolledChanges(
  log: ActivityLog,
  [previous, next]: readonly [ClusterModel, ClusterModel],
  since: LocalMs,
  isHeard: (account: AccountId) => boolean,
): void {
  if (next.streams === previous.streams) return;
  let listed: ReadonlyMap<string, string> | null = null;
  const add = (kind: 'streamCreated' | 'streamDeleted', { key, account, accountName, name }: StreamModel) => {
    if (isHeard(account)) return;
    listed ??= latestLifeEvents(log);
    if (listed.get(key) === kind) return;
    const place = { kind: 'stream', stream: key } as const;
    log.add({ kind, at: next.now, subject: `${accountName}/${name}`, place, isPolled: true });
  };
  for (const [key, stream] of previous.streams) {
    // One that was only remembered from an earlier visit may have been deleted at any time.
    if (!next.streams.has(key) && (stream.asOf ?? 0) >= since) add('streamDeleted', stream);
  }
  for (const [key, stream] of next.streams) {
    const isNew = stream.created !== null && stream.created + stream.clockShift > since;
    if (isNew && previous.streams.get(key)?.created == null) add('streamCreated', stream);
  }
}

/** Whether each stream was last listed as created or as deleted. */
function latestLifeEvents(log: ActivityLog): ReadonlyMap<string, string> {
  return new Map(
    [...log.rows.values()].flatMap(({ kind, place }) =>
      place?.kind === 'stream' && (kind === 'streamCreated' || kind === 'streamDeleted') ? [[place.stream, kind]] : [],
    ),
  );
}

import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { forgetStream } from '#domain/failures/follow-model.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { ActivityLog } from './activity-log.ts';

/**
 * Lists the streams that were created after `since` or deleted, as far as two models show it. `isHeard`: whether
 * the advisories tell of what happened to a stream from that time on.
 */
export function listPolledChanges(
  { log, failures }: { readonly log: ActivityLog; readonly failures: FailureLedger },
  [previous, next]: readonly [ClusterModel, ClusterModel],
  since: LocalMs,
  isHeard: (stream: StreamModel, from: number) => boolean,
): void {
  if (next.streams === previous.streams) return;
  let listed: ReadonlyMap<string, string> | null = null;
  const add = (kind: 'streamCreated' | 'streamDeleted', stream: StreamModel, from: number) => {
    if (from < since || isHeard(stream, from)) return;
    const { key, accountName, name } = stream;
    listed ??= latestLifeEvents(log, since);
    if (listed.get(key) === kind) return;
    const place = { kind: 'stream', stream: key } as const;
    log.add({ kind, at: next.now, subject: `${accountName}/${name}`, place, isPolled: true });
    if (kind === 'streamDeleted') forgetStream(failures, key, from);
  };
  for (const [key, stream] of previous.streams) {
    // One that was only remembered from an earlier visit may have been deleted at any time.
    if (!next.streams.has(key)) add('streamDeleted', stream, stream.asOf ?? 0);
  }
  for (const [key, stream] of next.streams) {
    if (stream.created !== null && previous.streams.get(key)?.created == null)
      add('streamCreated', stream, stream.created + stream.clockShift);
  }
}

/** Whether each stream was last listed as created or as deleted. Anything may have followed an earlier run's entry. */
function latestLifeEvents(log: ActivityLog, since: LocalMs): ReadonlyMap<string, string> {
  return new Map(
    [...log.rows.values()].flatMap(({ kind, place, at }) =>
      at >= since && place?.kind === 'stream' && (kind === 'streamCreated' || kind === 'streamDeleted')
        ? [[place.stream, kind]]
        : [],
    ),
  );
}

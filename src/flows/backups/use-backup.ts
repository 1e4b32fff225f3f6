import type { StreamKey } from '#domain/base/ids.ts';
import { identityOf, streamSince, type StreamIdentity } from '#domain/cluster/model/identity.ts';
import { useJob, type JobControl } from '#state/actions/use-job.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';

/** Each stream as it was when its latest backup began. Like the job, this outlives the screen. */
const backedUp = new Map<string, StreamIdentity | null>();

interface BackupControl extends JobControl<'backup'> {
  /** The stream has been deleted and created again since its backup. */
  readonly isOfEarlier: boolean;
}

export function useBackup(key: StreamKey): BackupControl {
  const job = useJob('backup', key);
  const stream = useStream(key);
  const place = `${useClusterKey()} ${key}`;
  const now = stream?.state ? identityOf({ ...stream.state, created: stream.created }) : null;
  const then = job.view.state === 'ended' && job.view.end.kind === 'done' ? backedUp.get(place) : null;
  return {
    ...job,
    start: (order) => {
      backedUp.set(place, now);
      job.start(order);
    },
    isOfEarlier: then != null && now !== null && streamSince(then, now) === 'replaced',
  };
}

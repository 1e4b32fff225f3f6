import type { ServerMs } from '#domain/base/time.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';

interface SeenStream {
  readonly created: ServerMs | null;
  readonly latest: StreamReading;
}

/**
 * Whether a stream is the one that was seen before under its name. Its creation time alone does not tell, because a restart,
 * a new leader and a restore may each change that.
 */
export function isSameStream(known: SeenStream, { created, latest: { state, stamp } }: SeenStream): boolean {
  if (known.created === created) return true;
  const { lastSeq, lastTime } = known.latest.state;
  if (state.lastSeq < lastSeq) return false;
  if (state.lastSeq === lastSeq && state.lastTime === lastTime) return true;
  const hasOlderMessages = state.messages > 0 && (state.firstTime ?? Infinity) < (created ?? 0);
  return hasOlderMessages || stamp.id !== known.latest.stamp.id;
}

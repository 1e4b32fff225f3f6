/*
 * Whether a stream or a server is the one that was seen before. Sequences alone prove nothing, because publishers soon fill
 * an emptied stream again. The times of its first and last message tell old messages from new ones, and a backup keeps them.
 */
import { compare, type Count } from '#domain/base/count.ts';
import { serverMs, type ServerMs } from '#domain/base/time.ts';
import type { ServerModel } from './cluster-model.ts';

export type Sameness = 'same' | 'replaced' | 'unknown';

/** What a reading of a stream has to tell it from another of its name. */
export interface StreamIdentity {
  readonly created?: ServerMs | null;
  readonly messages: Count;
  readonly firstSeq: Count;
  readonly lastSeq: Count;
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
}

export function identityOf(stream: StreamIdentity): StreamIdentity {
  const { created = null, messages, firstSeq, lastSeq, firstTime, lastTime } = stream;
  return { created, messages, firstSeq, lastSeq, firstTime, lastTime };
}

/** What one message tells of its stream. */
export function onlyMessage(sequence: Count, time: ServerMs): StreamIdentity {
  return { messages: 1, firstSeq: sequence, lastSeq: sequence, firstTime: time, lastTime: time };
}

/**
 * A stream in memory can start again under its old time of creation, and the replicas of a restored stream each have their
 * own, so the messages count first. One that ends too early may have been read from a replica that is behind.
 */
export function streamSince(before: StreamIdentity, now: StreamIdentity): Sameness {
  const isDated = before.created != null && now.created != null;
  const isAsOld = isDated && before.created === now.created;
  // Each replica dates a message that it skips by its own coarse clock, and a new one does so when it catches up.
  const lastTime = isAsOld && before.lastTime !== null ? serverMs(before.lastTime + 1000) : before.lastTime;
  const hasOld = hasOldMessages(before, now);
  if (!(isAsOld && hasOld) && reusesSequences({ ...before, lastTime }, now)) return 'replaced';
  if (isAsOld || hasOld) return compare(now.lastSeq, before.lastSeq) < 0 ? 'unknown' : 'same';
  return isDated ? 'replaced' : 'unknown';
}

/** Whether an old sequence has a message that is newer than all the old ones. */
export function reusesSequences(
  { lastSeq, firstTime, lastTime, messages }: StreamIdentity,
  now: StreamIdentity,
): boolean {
  // Once the last message is erased, 2.9 may report 1970 as its time.
  if (lastTime === null || lastTime < (firstTime ?? 0) || messages === 0 || now.messages === 0) return false;
  return (
    (compare(now.firstSeq, lastSeq) <= 0 && (now.firstTime ?? 0) > lastTime) ||
    (compare(now.lastSeq, lastSeq) <= 0 && (now.lastTime ?? 0) > lastTime)
  );
}

export function hasOldMessages(before: StreamIdentity, { messages, firstTime }: StreamIdentity): boolean {
  return messages !== 0 && firstTime !== null && firstTime <= Math.max(before.firstTime ?? 0, before.lastTime ?? 0);
}

/** Whether a server's process is the one that ran at that time, by Conclave's clock. */
export function processSince(
  server: Pick<ServerModel, 'upSince' | 'isStartOutdated'> | undefined,
  at: number,
): Sameness {
  if (server?.isStartOutdated) return 'replaced';
  if (server?.upSince == null) return 'unknown';
  return server.upSince > at ? 'replaced' : 'same';
}

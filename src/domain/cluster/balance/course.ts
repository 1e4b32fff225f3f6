import { max, min, subtract, type Count } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { excess } from './bounds.ts';

/** The part of its stream that a consumer has been seen to work through, without a jump and with one filter. */
export interface Course {
  /** It has delivered every message after this sequence that it has passed, unless the stream removed that first. */
  readonly after: Count;
  /** At this time, it had passed none of them. */
  readonly since: LocalMs;
  /** It may have passed the messages up to this sequence with another filter. */
  readonly editedUpTo: Count;
  /** It has gone back since this time, so what failed before may have been delivered again. */
  readonly resetSince: LocalMs | null;
  /** It may have finished these messages while its leader, and so its advisories, did not reach Conclave. */
  readonly unheard?: { readonly after: Count; readonly upTo: Count };
}

/** A consumer's report, when it was received, and its stream's last sequence then or later. */
export interface CoursePoint {
  readonly row: ConsumerModel;
  readonly at: LocalMs;
  readonly lastSeq: Count;
}

/** The same course for as long as the consumer keeps to it. A reset has no advisory, so only the figures tell. */
export function courseAt(
  { row, at, lastSeq }: CoursePoint,
  earlier: (Omit<CoursePoint, 'lastSeq'> & { readonly course: Course; readonly wasSilent?: boolean }) | undefined,
): Course {
  const position = row.delivered.streamSeq;
  // The position may stay behind the messages that the filter has left out, and they are not looked at again.
  const furthest = max(position, subtract(lastSeq, row.pending ?? 0));
  // This policy leaves out messages all the way to the end that the stream had at its start or reset.
  const startAt = (seq: Count) => (row.config?.deliverPolicy === 'last_per_subject' ? max(seq, lastSeq) : seq);
  if (earlier?.row.created !== row.created)
    return { after: startAt(furthest), since: at, editedUpTo: 0, resetSince: null };

  const { row: before } = earlier;
  const after = earlier.course.unheard?.after ?? floorOf(before) ?? 0;
  const course = earlier.wasSilent ? { ...earlier.course, unheard: { after, upTo: position } } : earlier.course;
  const isReset =
    position < before.delivered.streamSeq ||
    row.delivered.consumerSeq < before.delivered.consumerSeq ||
    row.ackFloor.consumerSeq < before.ackFloor.consumerSeq;
  const resetSince = isReset ? earlier.at : course.resetSince;
  if (!deepEqual(row.config?.filterSubjects, before.config?.filterSubjects))
    return { after: startAt(furthest), since: at, editedUpTo: max(furthest, course.editedUpTo), resetSince };
  if (isReset) return { after: startAt(position), since: at, editedUpTo: min(course.editedUpTo, position), resetSince };
  return mayHaveJumped(before, row, course) ? { ...course, after: max(course.after, position) } : course;
}

/** A reset starts the count of deliveries again. A young consumer can be past its old count by the next report. */
function mayHaveJumped(before: ConsumerModel, now: ConsumerModel, { after }: Course): boolean {
  const { consumerSeq, streamSeq } = now.delivered;
  const passed = excess(streamSeq, max(after, before.delivered.streamSeq));
  if (consumerSeq === 0) return passed > 0;
  const left = now.config?.filterSubjects.length === 0 ? passed : excess(before.pending ?? 0, now.pending ?? 0);
  return left > consumerSeq;
}

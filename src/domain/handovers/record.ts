import type { LocalMs } from '#domain/base/time.ts';
import { currentLeg, holdsApplications, isBeforeSwitch } from './course.ts';
import type { Handover } from './handover.ts';
import type { HandoverOrder, HandoverPlan } from './plan.ts';
import { settingsIn } from './settings.ts';
import { isBucket } from './uncopied.ts';

/** All that the service saves of a handover. It is written before each step, and holds no part of a message. */
export interface HandoverRecord extends Omit<Handover, 'progress' | 'keepsWaiting'>, HandoverOrder {
  /** Up to this sequence, the copy of the current leg has been compared. */
  readonly verifiedTo: number;
  /** The last sequence of the stream that gives, once it is closed. In a failover, that of the promoted mirror. */
  readonly lastSeq: number;
  /** The copy has messages that were deleted from the stream after they had been copied. */
  readonly hasExtras: boolean;
  /** The consumers that are at their positions on the stream that has taken over. */
  readonly placed: readonly string[];
  /** Since when publishers have been refused. */
  readonly closedAt: LocalMs | null;
}

/** The part of a record that starts afresh with each leg. */
export const freshLeg = { verifiedTo: 0, lastSeq: 0, hasExtras: false, closedAt: null } as const;

export function newRecord(
  head: Pick<Handover, 'id' | 'kind' | 'stream' | 'person' | 'startedAt'>,
  { legs, steps }: HandoverPlan,
  order: HandoverOrder,
): HandoverRecord {
  const tally = { verified: 0, pauses: [], redelivered: 0, recovered: 0, inBoth: 0, superseded: 0 };
  return {
    ...head,
    ...order,
    ...freshLeg,
    legs,
    steps,
    placed: [],
    step: 0,
    state: 'running',
    trouble: null,
    isReturning: false,
    tally,
  };
}

/** Whether the stream that gives may take writes. Those to a bucket's temporary stream could not be read. */
export function mayOpenOriginal(record: HandoverRecord): boolean {
  return currentLeg(record) === 0 || !isBucket(settingsIn(record.old));
}

/** Whether the stream that gives may be closed, or have its consumers paused, although it can still be used again. */
export function mustReopen(record: HandoverRecord): boolean {
  const hasPaused = currentLeg(record) === 0 && record.consumers.length > 0;
  const isClosed = record.closedAt !== null && mayOpenOriginal(record);
  return holdsApplications(record) && isBeforeSwitch(record) && (isClosed || hasPaused);
}

/** During a second copy, the consumers wait even while the temporary stream takes writes. */
export function keepsWaiting(record: HandoverRecord): boolean {
  if (record.state !== 'stopped' || !holdsApplications(record)) return false;
  return mustReopen(record) || !isBeforeSwitch(record) || currentLeg(record) > 0;
}

export function shownOf(record: HandoverRecord, progress: Handover['progress']): Handover {
  const { id, kind, stream, person, startedAt, legs, steps, step, state, trouble, isReturning, tally } = record;
  const course = {
    legs,
    steps,
    step,
    state,
    trouble,
    isReturning,
    mayStrand: record.mayStrand,
    keepsWaiting: keepsWaiting(record),
  };
  return { id, kind, stream, person, startedAt, ...course, tally, progress };
}

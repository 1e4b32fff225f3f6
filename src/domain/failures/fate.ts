import type { Count } from '#domain/base/count.ts';
import type { ConsumerName, StreamKey } from '#domain/base/ids.ts';
import { isLiteral, isSubset } from '#domain/base/subjects.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { Course } from '#domain/cluster/balance/course.ts';
import { isRemoval } from '#domain/cluster/diagnosis/work/advisories.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { maxClockSkew } from './follow-model.ts';
import type { FailureLedger } from './ledger.ts';
import type { TrackedMessage } from './tracked-message.ts';

/** A message that its stream holds. */
export interface FateSubject {
  readonly stream: StreamKey;
  readonly seq: Count;
  readonly subject: string;
  readonly time: ServerMs;
}

/** Why the reports do not tell. `docs/internals/failed-messages.md` has the reasons for each. */
export type Doubt =
  | 'unreported'
  | 'notWaiting'
  | 'filterChanged'
  | 'laterStart'
  | 'reset'
  | 'unwatched'
  | 'advisories'
  | 'purge'
  | 'laterTerminated'
  | 'removed';

/** What has become of a message at one consumer. */
export type Fate =
  | { readonly state: 'failed'; readonly failure: TrackedMessage }
  | { readonly state: 'waiting'; readonly unprocessed: Count; readonly isPaused: boolean }
  | { readonly state: 'delivered'; readonly takesAcks: boolean }
  | { readonly state: 'unknown'; readonly doubt: Doubt }
  | { readonly state: 'acknowledged' }
  | { readonly state: 'filteredOut'; readonly filters: readonly string[] };

/** Those that need attention come first. */
export const fateOrder: readonly Fate['state'][] = [
  'failed',
  'waiting',
  'delivered',
  'unknown',
  'acknowledged',
  'filteredOut',
];

export const maxListedFates = 100;

export type ConsumerFate = Fate & { readonly consumer: ConsumerName };

export interface MessageFates {
  readonly fates: readonly ConsumerFate[];
  /** Consumers that the list has no room for. */
  readonly more: number;
  /** The stream may have consumers that have not been reported. */
  readonly isPartial: boolean;
  /** Of the oldest report. */
  readonly asOf: LocalMs | null;
}

export interface FateEvidence {
  readonly row: ConsumerModel;
  readonly course: Course;
  readonly ledger: FailureLedger;
  /** From when on the ledger has every failure of the account. `null`: advisories do not arrive. */
  readonly completeSince: LocalMs | null;
  /** When the message was stored, by Conclave's clock. */
  readonly storedAt: number;
  /** A purge or a rollup may have removed other messages of the stream since then. */
  readonly mayBePurged: boolean;
}

const unknown = (doubt: Doubt): Fate => ({ state: 'unknown', doubt });

/** It holds only if the stream still had the message after the consumer's report: see {@link afterRemoval}. */
export function fateOf(message: FateSubject, evidence: FateEvidence): Fate {
  const { row, course } = evidence;
  const { config, pending, delivered, paused } = row;
  const { seq, subject } = message;
  const failure = failureOf(message, evidence);
  // After an election, servers also report the removal of messages that were acknowledged.
  if (failure) return isRemoval(failure) ? unknown('removed') : { state: 'failed', failure: { ...failure } };
  if (config === null || pending === null) return unknown('unreported');
  if (seq <= course.editedUpTo) return unknown('filterChanged');
  const filters = config.filterSubjects;
  if (filters.length > 0 && !filters.some((filter) => isSubset(subject, filter)))
    return { state: 'filteredOut', filters };
  if (seq <= course.after && config.deliverPolicy === 'last_per_subject') return unknown(startDoubt(message, evidence));
  if (seq > delivered.streamSeq)
    return pending > 0 ? { state: 'waiting', unprocessed: pending, isPaused: paused } : unknown('notWaiting');

  const isPast = seq <= (floorOf(row) ?? 0);
  // Until its first ack, the floor need not show where it has started.
  const hasStartedLater = row.ackFloor.consumerSeq === 0 && (config.deliverPolicy !== 'all' || course.resetSince);
  if (seq <= course.after && (isPast || hasStartedLater)) return unknown(startDoubt(message, evidence));
  const takesOneSubject = filters.length === 1 && filters.every(isLiteral);
  if (isPast && evidence.mayBePurged && !takesOneSubject) return unknown('purge');
  const takesAcks = config.ackPolicy !== 'none';
  return isPast && takesAcks ? finished(message, evidence) : { state: 'delivered', takesAcks };
}

/** The floor passes a message that fails as it passes one that is acknowledged. Only the advisory differs. */
function finished({ seq }: FateSubject, { row, course, ledger, completeSince, storedAt }: FateEvidence): Fate {
  if (completeSince === null || completeSince > Math.max(course.since, storedAt)) return unknown('advisories');
  if (course.unheard && seq > course.unheard.after && seq <= course.unheard.upTo) return unknown('advisories');
  // To the server, terminating a message is an ack, which with this policy covers the earlier ones.
  const isCovered = row.config?.ackPolicy === 'all' && ledger.hasTerminatedAfter(row.key, seq);
  return isCovered ? unknown('laterTerminated') : { state: 'acknowledged' };
}

function startDoubt({ time }: FateSubject, { row, course }: FateEvidence): Doubt {
  if (row.config?.deliverPolicy !== 'all' && time <= (row.created ?? 0)) return 'laterStart';
  return course.resetSince === null ? 'unwatched' : 'reset';
}

/** Not that of an earlier stream or consumer with the same name, nor one from before a reset. */
function failureOf({ seq, time }: FateSubject, { row, course, ledger }: FateEvidence): TrackedMessage | undefined {
  const found = ledger.find(row.key, seq);
  // The ledger also finds a failed message by the sequence of its copy.
  if (found === undefined || (found.sequence !== seq && !found.earlier.includes(seq))) return undefined;
  const failedAt = found.time ?? Infinity;
  const isOutdated = failedAt + maxClockSkew < time || failedAt < (row.created ?? 0);
  const isDueAgain = seq > course.after && found.at + maxClockSkew < course.since;
  return isOutdated || isDueAgain || found.at < (course.resetSince ?? 0) ? undefined : found;
}

/**
 * A consumer passes a removed message whether or not it has delivered it. So of the fates of one that is gone, only
 * those stand that were seen while it was still stored and are final, and those that no position proves.
 */
export function afterRemoval(latest: MessageFates, whileStored: MessageFates | null): MessageFates {
  const fates = latest.fates.map((fate): ConsumerFate => {
    const { consumer, state } = fate;
    if (state === 'failed' || state === 'filteredOut') return fate;
    const seen = whileStored?.fates.find((one) => one.consumer === consumer);
    const isFinal = seen?.state === 'acknowledged' || seen?.state === 'delivered';
    return isFinal ? seen : { ...unknown('removed'), consumer };
  });
  return { ...latest, fates };
}

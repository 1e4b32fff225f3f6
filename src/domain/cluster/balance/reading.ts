import type { ReportedConsumerConfig, ReportedStreamConfig, StreamState } from '#domain/replies/jsz.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { excess } from './bounds.ts';

/** A stream's state in one reply. */
export interface StreamReading {
  readonly stamp: Stamp;
  readonly config: ReportedStreamConfig;
  readonly state: StreamState;
}

/** A consumer as its leader reported it, and its stream as it was before that. */
export interface ConsumerReading {
  readonly stamp: Stamp;
  readonly row: ConsumerModel;
  readonly config: ReportedConsumerConfig;
  readonly pending: number;
  readonly outstanding: number;
  readonly stream: StreamReading;
  /** The stream as it was afterwards, for upper bounds. */
  readonly streamAfter: StreamReading;
  /** All are from one reply, so only an instant lies between them. */
  readonly isOneReply: boolean;
}

/** Including redeliveries. */
export function deliveriesBetween(before: ConsumerReading, now: ConsumerReading): number {
  return excess(now.row.delivered.consumerSeq, before.row.delivered.consumerSeq);
}

/** Stream sequences that the consumer has passed, with or without a delivery. */
export function passedBetween(before: ConsumerReading, now: ConsumerReading): number {
  return excess(now.row.delivered.streamSeq, before.row.delivered.streamSeq);
}

/** Whether every sequence after its position was a message for it. */
export function readsEverySequence({ row, config, stream }: ConsumerReading): boolean {
  const { deliverPolicy, filterSubjects } = config;
  const { mirrorOf, sourcesOf, subjects, other } = stream.config;
  // A mirror skips what its filter leaves out, and what its upstream no longer has.
  if (mirrorOf !== null || deliverPolicy === 'last_per_subject') return false;
  // Until its first delivery, a consumer that starts in the middle may report the position 0.
  if (deliverPolicy !== 'all' && row.delivered.consumerSeq === 0) return false;
  if (filterSubjects.length === 0 || filterSubjects.includes('>')) return true;
  const storesOthers = sourcesOf.length > 0 || other['subject_transform'] != null;
  return !storesOthers && subjects.every((subject) => filterSubjects.includes(subject));
}

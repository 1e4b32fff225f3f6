import { approximate, compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { SoughtField } from '#domain/messages/bodies/find-field.ts';
import type { SearchText } from '#domain/messages/bodies/find-text.ts';
import type { MessageListItem, SequenceRange, StreamFacts } from './messages.ts';

/**
 * Queries that read through many messages. Each is one short step, and the page asks for the next, so nothing runs
 * once the page has gone.
 */

export const maxSearchTextLength = 200;
export const maxMatches = 1000;
export const maxStepBytes = 8 * 1024 * 1024;

export interface RangeArgs extends SequenceRange {
  readonly stream: StreamKey;
  /** A subject, which may have wildcards; empty: all. */
  readonly filter: string;
}

export type Sought = ({ readonly kind: 'text' } & SearchText) | SoughtField;

export interface SearchStepArgs extends RangeArgs {
  readonly sought: Sought;
  /** A field that a message with the sought text must have too. */
  readonly field?: SoughtField;
  /** The step ends with this many matches. */
  readonly wanted: number;
}

export interface LinesStepArgs extends RangeArgs {
  /** Only these sequences of the range, in ascending order; `null`: all. */
  readonly only: readonly Count[] | null;
}

/** How much of a range has been read. */
export interface RangeProgress {
  /** Every sequence before this one is dealt with. */
  readonly next: Count;
  readonly messages: number;
  /** Of the bodies. */
  readonly bytes: number;
  /** Sequences that fell off the start of the stream before they were read. Not all need have held a message. */
  readonly expired: number;
  /** A replica answered in place of the leader. */
  readonly usedReplicas: boolean;
}

export interface RangeStep extends RangeProgress {
  /** It is no longer the stream that was being read. Nothing was read. */
  readonly isReplaced: boolean;
  /** As the step left it. By this, whoever asks for the steps can tell that the stream was replaced between two. */
  readonly identity: StreamIdentity;
  /** The next step should wait this long, because the reading has held up the servers' clients. */
  readonly restMs: DurationMs;
}

export interface SearchFindings {
  readonly matches: readonly MessageListItem[];
  /** Bodies without a match that are not what the search expects: text, JSON or Protobuf. */
  readonly misfits: number;
  /** Compressed bodies without a match that could not be searched to their end. */
  readonly unopened: number;
  /** Some body has the sought field, with any value. */
  readonly hasField: boolean;
}

export interface SearchStep extends RangeStep, SearchFindings {}

export interface LinesStep extends RangeStep {
  /** One line of JSON for each message, in UTF-8 and in pieces. */
  readonly lines: readonly Uint8Array<ArrayBuffer>[];
}

export const notStarted = ({ from }: SequenceRange): RangeProgress => ({
  next: from,
  messages: 0,
  bytes: 0,
  expired: 0,
  usedReplicas: false,
});

export function advanced(before: RangeProgress, step: RangeProgress): RangeProgress {
  return {
    next: step.next,
    messages: before.messages + step.messages,
    bytes: before.bytes + step.bytes,
    expired: before.expired + step.expired,
    usedReplicas: before.usedReplicas || step.usedReplicas,
  };
}

/** The number of sequences from `from` up to, but without, `next`. */
export const sequencesBefore = (next: Count, from: Count): number => Math.max(approximate(subtract(next, from)), 0);

/** The part of a range that the stream holds, where `null` is an open end; `null` if it holds none of it. */
export function heldRange(state: StreamFacts, first: Count | null, last: Count | null): SequenceRange | null {
  const from = max(max(first ?? 1, state.firstSeq), 1);
  const to = last !== null && compare(last, state.lastSeq) < 0 ? last : state.lastSeq;
  return state.messages === 0 || compare(from, to) > 0 ? null : { from, to };
}

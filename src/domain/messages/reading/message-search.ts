import { add, approximate, compare, max, subtract, type Count } from '../../base/count';
import type { StreamKey } from '../../base/ids';
import type { SearchText } from '../bodies/find-text';
import type { MessageListItem, SequenceRange, StreamFacts } from './messages';

/**
 * Queries that read through many messages. Each is one short step, and the page asks for the next, so the engine keeps
 * nothing and nothing runs once the page has gone. They only get messages: no consumer is involved.
 */

export const maxSearchTextLength = 200;
export const maxMatches = 1000;
export const maxStepMessages = 5000;
export const maxStepBytes = 8 * 1024 * 1024;

export interface RangeArgs extends SequenceRange {
  readonly stream: StreamKey;
  /** A subject, which may have wildcards; empty: all. */
  readonly filter: string;
}

export interface SearchStepArgs extends RangeArgs, SearchText {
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
}

export interface RangeStep extends RangeProgress {
  /** The stream ends before the range does, so it is no longer the stream that was being read. Nothing was read. */
  readonly isReplaced: boolean;
}

export interface SearchFindings {
  readonly matches: readonly MessageListItem[];
  /** Bodies that are not text. Text is found in them only where it is stored as UTF-8. */
  readonly binary: number;
  /** Compressed bodies without a match that could not be searched to their end. */
  readonly unopened: number;
  /** A replica answered in place of the leader. */
  readonly usedReplicas: boolean;
}

export interface SearchStep extends RangeStep, SearchFindings {}

export interface LinesStep extends RangeStep {
  /** One line of JSON for each message, in UTF-8. */
  readonly lines: Uint8Array;
}

export const notStarted = ({ from }: SequenceRange): RangeProgress => ({
  next: from,
  messages: 0,
  bytes: 0,
  expired: 0,
});

export function advanced(before: RangeProgress, step: RangeProgress): RangeProgress {
  return {
    next: step.next,
    messages: before.messages + step.messages,
    bytes: before.bytes + step.bytes,
    expired: before.expired + step.expired,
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

/** The most messages that a range can hold, and their size if they are of the stream's average size. */
export function rangeCost(state: StreamFacts, { from, to }: SequenceRange) {
  const stored = approximate(state.messages);
  const messages = Math.min(sequencesBefore(add(to, 1), from), stored);
  return { messages, bytes: Math.round((approximate(state.bytes) * messages) / Math.max(stored, 1)) };
}

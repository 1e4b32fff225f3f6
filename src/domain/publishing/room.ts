/** The one decision whether publishing would make a stream discard a message that a consumer still needs. */
import { add, approximate, min, subtract, type Count, type Limit } from '#domain/base/count.ts';
import { utf8Bytes } from '#domain/base/subjects.ts';
import { filtersOf } from '#domain/config/consumer/fields.ts';
import { covers, unacknowledged } from '#domain/config/removal/interest.ts';
import { storedBefore, type ConsumerInterest } from '#domain/config/removal/stored-messages.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { StoredData } from '#domain/config/stream/stored-data.ts';
import type { Publication } from './publish.ts';

/** A stream and its consumers, as their leaders report them now. */
export interface StreamFill {
  readonly config: StreamConfig;
  readonly stored: StoredData;
  /** If they are fewer than `stored.consumerCount`, the others are taken to need everything. */
  readonly consumers: readonly ConsumerInterest[];
  /** The first message that is needed besides, such as a failed one that is still to be sent again. */
  readonly neededFrom?: Count | undefined;
  /** Narrows the answer under `max_bytes`: the first of its messages, each with the bytes of its subject, headers and body. */
  readonly oldest?: readonly { readonly seq: Count; readonly bytes: number }[];
  /** Narrows the answer under a limit per subject. */
  readonly subjects?: ReadonlyMap<string, SubjectFill>;
}

export interface SubjectFill {
  readonly messages: Count;
  /** `null`: the subject has no message. */
  readonly firstSeq: Count | null;
}

/** A message that is to be published. `bytes`: of its headers and its body. */
export interface AddedMessage {
  readonly subject: string;
  readonly bytes: number;
}

/** What a message takes in a store besides its subject, headers and body: the least in memory, the most in a file. */
const overhead = { least: 16, most: 34 } as const;

/** `headers` must be all that are sent. */
export function additionOf({
  subject,
  headers,
  body,
}: Pick<Publication, 'subject' | 'headers' | 'body'>): AddedMessage {
  const lines = headers.map(([name, value]) => `${name}: ${value}\r\n`).join('');
  return { subject, bytes: body.length + (lines === '' ? 0 : utf8Bytes(`NATS/1.0\r\n${lines}\r\n`)) };
}

/** Whether the stream ever discards a stored message to make room for a new one. */
export function canDisplace(config: StreamConfig): boolean {
  const { messages, bytes, perSubject } = displacingLimits(config);
  return Math.min(messages, bytes, perSubject) < Infinity;
}

/**
 * How many of these messages, from the first on, can be published before one would displace a message that a consumer
 * has yet to acknowledge, which may be an earlier one of them. In doubt, this is too few rather than too many.
 */
export function roomFor(fill: StreamFill, additions: readonly AddedMessage[]): number {
  const limits = displacingLimits(fill.config);
  const kept = keptOf(fill);
  const onSubject = new Map<string, number>();
  for (const [index, { subject, bytes }] of additions.entries()) {
    // After a transform, it could be any subject, and the same for all.
    const storedAs = fill.config.subjectTransform === null ? subject : null;
    const isNeeded = needsAll(fill) || readersOf(fill, storedAs).length > 0;
    if (isNeeded) {
      const needed = (onSubject.get(storedAs ?? '') ?? neededOn(fill, storedAs)) + 1;
      if (needed > limits.perSubject) return index;
      onSubject.set(storedAs ?? '', needed);
    }
    if (isNeeded || kept.messages > 0) {
      kept.messages += 1;
      kept.bytes += overhead.most + utf8Bytes(subject) + bytes;
    }
    if (kept.messages > limits.messages || kept.bytes > limits.bytes) return index;
  }
  return additions.length;
}

/** A stream that discards new messages refuses them instead, but by default not at its limit per subject. */
export function displacingLimits(config: StreamConfig) {
  const discardsOld = config.discard !== 'new';
  // Where the latest message of a subject is its value, replacing it is the purpose of publishing.
  const isLatestWins = config.maxMsgsPerSubject === 1 && config.retention === 'limits';
  return {
    messages: discardsOld ? amountOf(config.maxMsgs) : Infinity,
    bytes: discardsOld ? amountOf(config.maxBytes) : Infinity,
    perSubject: isLatestWins || config.discardNewPerSubject ? Infinity : amountOf(config.maxMsgsPerSubject),
  };
}

function amountOf(limit: Limit): number {
  return limit === 'unlimited' || limit <= 0 ? Infinity : approximate(limit);
}

/** The oldest messages go first, so everything from the first needed one on has to stay. */
function keptOf(fill: StreamFill): { messages: number; bytes: number } {
  const { stored, oldest = [] } = fill;
  const first = firstNeeded(fill, fill.consumers);
  const spare = approximate(storedBefore(stored, first).atLeast);
  const spareBytes = oldest.reduce((sum, { seq, bytes }) => (seq < first ? sum + bytes : sum), spare * overhead.least);
  const messages = approximate(stored.messages) - spare;
  return { messages, bytes: messages === 0 ? 0 : approximate(stored.bytes) - spareBytes };
}

/** The most messages on a subject that have to stay. `null`: on any one subject. */
function neededOn(fill: StreamFill, subject: string | null): number {
  const { stored } = fill;
  const first = firstNeeded(fill, readersOf(fill, subject));
  const fromFirst = approximate(subtract(stored.messages, storedBefore(stored, first).atLeast));
  const known = subject === null ? undefined : fill.subjects?.get(subject);
  if (known === undefined) return fromFirst;
  const isOldestSpare = known.firstSeq !== null && known.firstSeq < first;
  return Math.min(fromFirst, approximate(known.messages) - (isOldestSpare ? 1 : 0));
}

function firstNeeded(fill: StreamFill, consumers: readonly ConsumerInterest[]): Count {
  if (needsAll(fill)) return fill.stored.firstSeq;
  const behind = consumers.filter((consumer) => unacknowledged(consumer) !== 0);
  const floors = behind.map(({ facts }) => (facts.ackPending === 0 ? facts.delivered : facts.ackFloor).streamSeq);
  const first = add(floors.reduce(min, fill.stored.lastSeq), 1);
  return min(first, fill.neededFrom ?? first);
}

/** A work queue and an interest stream hold only what is still needed. */
function needsAll({ config, stored, consumers }: StreamFill): boolean {
  if (config.retention === 'workqueue' || consumers.length < stored.consumerCount) return true;
  return config.retention === 'interest' && stored.messages !== 0;
}

function readersOf({ consumers }: StreamFill, subject: string | null): readonly ConsumerInterest[] {
  return consumers.filter(({ config }) => subject === null || covers(filtersOf(config), [subject]));
}

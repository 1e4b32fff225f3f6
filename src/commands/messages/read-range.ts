import {
  maxStepBytes,
  notStarted,
  sequencesBefore,
  type RangeStep,
  type StepArgs,
} from '#domain/messages/reading/message-search.ts';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import { add, compare, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { leaseFor, type ContentAsker } from '#commands/account/content-access.ts';
import type { RangeScanner } from './range-scanner.ts';
import { streamFacts } from './stream-facts.ts';

/** A step starts no further read after this time, and decompresses no further message after twice as long (ms). */
const stepMs = 250;

export interface StepReader {
  readonly asker: ContentAsker;
  readonly scan: RangeScanner;
  /** Returns false to end the step after this message. A promise only where it must: one costs as much as a message. */
  readonly take: (message: StoredMessage) => boolean | Promise<boolean>;
}

/** Reads the start of a range, within a step's limits of time, messages and bytes. */
export async function readRange(deps: PipelineDeps, range: StepArgs, reader: StepReader): Queried<RangeStep> {
  if (range.filter !== '' && !isSubject(range.filter)) return err({ kind: 'unsendable' });
  const place = streamPlace(range.stream);
  const askedAt = deps.clock.now();
  const before = await streamFacts(deps, place);
  if (!before.ok) return before;
  const startedAt = deps.clock.now();
  const load = { responseMs: startedAt - askedAt, lastSeq: before.value.lastSeq, readingMs: 0, roundTrips: 0 };
  const replaced = ok({ ...notStarted(range), load, isReplaced: true });
  if (compare(before.value.lastSeq, range.to) < 0) return replaced;
  const taken = await takeMessages(deps, range, reader, before.value);
  if (!taken.ok) return taken;
  const { next, sequences, bytes, usedReplicas, roundTrips } = taken.value;
  const readingMs = deps.clock.now() - startedAt;
  // Only the stream's first sequence after the read tells whether a gap is due to expiry.
  const after = sequences.length === sequencesBefore(next, range.from) ? before : await streamFacts(deps, place);
  if (!after.ok) return after;
  const { firstSeq, lastSeq } = after.value;
  if (compare(lastSeq, range.to) < 0) return replaced;
  const passed = sequencesBefore(compare(firstSeq, next) < 0 ? firstSeq : next, range.from);
  const expired = passed - sequences.filter((seq) => compare(seq, firstSeq) < 0).length;
  const progress = { next, messages: sequences.length, bytes, expired, usedReplicas };
  return ok({ ...progress, load: { ...load, readingMs, roundTrips }, isReplaced: false });
}

async function takeMessages(deps: PipelineDeps, range: StepArgs, reader: StepReader, state: StreamFacts) {
  const { clock } = deps;
  const { from, to, maxMessages } = range;
  const { asker, scan } = reader;
  const startedAt = clock.now();
  const taken = { next: from, sequences: new Array<Count>(), bytes: 0, usedReplicas: false, roundTrips: 0 };

  /** `slow`: a message that takes time, such as a compressed one. Those after it wait until their batch has arrived. */
  const step: { isOver: boolean; slow: Promise<void> | null } = { isOver: false, slow: null };
  const count = ({ seq, body }: StoredMessage, goesOn: boolean) => {
    taken.sequences.push(seq);
    taken.next = add(seq, 1);
    taken.bytes += body.length;
    step.isOver = !goesOn || taken.bytes >= maxStepBytes || taken.sequences.length >= maxMessages;
  };
  const offer = (message: StoredMessage) => {
    if (step.isOver || step.slow !== null) return step.isOver;
    const answer = reader.take(message);
    if (typeof answer === 'boolean') count(message, answer);
    else step.slow = answer.then((goesOn) => count(message, goesOn && clock.now() - startedAt < 2 * stepMs));
    return true;
  };
  const settle = async () => {
    await step.slow;
    step.slow = null;
  };

  do {
    const read = await scan(taken.next, maxMessages - taken.sequences.length, state, offer);
    await settle();
    if (!read.ok) return read;
    const { messages, more, isFromReplica = false, roundTrips = 1 } = read.value;
    taken.usedReplicas ||= isFromReplica;
    taken.roundTrips += roundTrips;
    await (asker.service?.tenant === undefined ? null : leaseFor(deps, asker, range).turn());
    for (const message of messages) if (offer(message) && step.slow !== null) await settle();
    const isAllTaken = compare(taken.next, messages.at(-1)?.seq ?? 0) > 0;
    if (!more && isAllTaken) taken.next = add(to, 1);
  } while (!step.isOver && compare(taken.next, to) <= 0 && clock.now() - startedAt < stepMs);
  return ok(taken);
}

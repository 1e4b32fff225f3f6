import {
  maxStepBytes,
  notStarted,
  sequencesBefore,
  type RangeStep,
  type StepArgs,
} from '../../domain/messages/reading/message-search';
import type { StreamFacts } from '../../domain/messages/reading/messages';
import { add, compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { isSubject } from '../../domain/base/subjects';
import { err, ok } from '../../lib/result';
import type { StoredMessage } from '../../wire/ops/stored-message';
import type { PipelineDeps } from '../deps';
import type { Queried } from '../account/api-request';
import { leaseFor, type ContentAsker } from '../account/content-access';
import type { RangeScan, RangeScanner } from './range-scanner';
import { streamFacts } from './stream-facts';

/** A step starts no further read after this time, and works on the messages of one read no longer (ms). */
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

  /** Returns false if the step ends within these messages. */
  const takeAll = async (messages: readonly StoredMessage[]) => {
    const readAt = clock.now();
    for (const message of messages) {
      const answer = reader.take(message);
      const goesOn = typeof answer === 'boolean' ? answer : (await answer) && clock.now() - readAt < stepMs;
      taken.sequences.push(message.seq);
      taken.next = add(message.seq, 1);
      taken.bytes += message.body.length;
      if (!goesOn || taken.bytes >= maxStepBytes) return false;
    }
    return true;
  };

  let reading: Queried<RangeScan> | null = scan(from, maxMessages, state);
  while (reading !== null) {
    const read: Awaited<Queried<RangeScan>> = await reading;
    if (!read.ok) return read;
    const batch: RangeScan = read.value;
    const { messages, more, isFromReplica = false, roundTrips = 1 } = batch;
    taken.usedReplicas ||= isFromReplica;
    taken.roundTrips += roundTrips;
    const next = add(messages.at(-1)?.seq ?? to, 1);
    const left: number = maxMessages - taken.sequences.length - messages.length;
    const hasRoom = left > 0 && messages.reduce((sum, { body }) => sum + body.length, taken.bytes) < maxStepBytes;
    const goesOn: boolean = more && hasRoom && compare(next, to) <= 0 && clock.now() - startedAt < stepMs;
    // The server collects the next batch while this one is worked on. Waiting lets the request leave.
    reading = goesOn ? scan(next, left, state) : null;
    await (asker.service?.tenant === undefined ? null : leaseFor(deps, asker, range).turn());
    if (!(await takeAll(messages))) break;
    if (!more) taken.next = add(to, 1);
  }
  // What is on its way counts against the budget of this step.
  await reading;
  return ok(taken);
}

import {
  maxStepBytes,
  maxStepMessages,
  notStarted,
  sequencesBefore,
  type RangeArgs,
  type RangeStep,
} from '../../domain/messages/reading/message-search';
import type { StreamFacts } from '../../domain/messages/reading/messages';
import { add, compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { isSubject } from '../../domain/base/subjects';
import { err, ok } from '../../lib/result';
import type { PipelineDeps } from '../deps';
import type { Queried } from '../account/api-request';
import type { ScannedMessage, ScanResult } from './scan-forward';
import { streamFacts } from './stream-facts';

/** A step starts no further read after this time, and works on the messages of one read no longer (ms). */
const stepMs = 250;

export interface StepReader<Message extends ScannedMessage> {
  /** Reads the next messages of the range. If there are more, it returns at least one. */
  readonly read: (from: Count, state: StreamFacts) => Queried<ScanResult<Message>>;
  /** Returns false to end the step after this message. */
  readonly take: (message: Message) => boolean | Promise<boolean>;
}

/** Reads the start of a range, within a step's limits of time, messages and bytes. */
export async function readRange<Message extends ScannedMessage>(
  deps: PipelineDeps,
  range: RangeArgs,
  reader: StepReader<Message>,
): Queried<RangeStep> {
  if (range.filter !== '' && !isSubject(range.filter)) return err({ kind: 'unsendable' });
  const place = streamPlace(range.stream);
  const before = await streamFacts(deps, place);
  if (!before.ok) return before;
  const replaced = ok({ ...notStarted(range), isReplaced: true });
  if (compare(before.value.lastSeq, range.to) < 0) return replaced;
  const taken = await takeMessages(deps, range, reader, before.value);
  if (!taken.ok) return taken;
  const { next, sequences, bytes } = taken.value;
  // Only the stream's first sequence after the read tells whether a gap is due to expiry.
  const after = sequences.length === sequencesBefore(next, range.from) ? before : await streamFacts(deps, place);
  if (!after.ok) return after;
  const { firstSeq, lastSeq } = after.value;
  if (compare(lastSeq, range.to) < 0) return replaced;
  const passed = sequencesBefore(compare(firstSeq, next) < 0 ? firstSeq : next, range.from);
  const expired = passed - sequences.filter((seq) => compare(seq, firstSeq) < 0).length;
  return ok({ next, messages: sequences.length, bytes, expired, isReplaced: false });
}

async function takeMessages<Message extends ScannedMessage>(
  { clock }: PipelineDeps,
  { from, to }: RangeArgs,
  { read, take }: StepReader<Message>,
  state: StreamFacts,
) {
  const startedAt = clock.now();
  const taken = { next: from, sequences: new Array<Count>(), bytes: 0 };
  const isFull = () => taken.sequences.length >= maxStepMessages || taken.bytes >= maxStepBytes;
  do {
    const scan = await read(taken.next, state);
    if (!scan.ok) return scan;
    const readAt = clock.now();
    for (const message of scan.value.messages) {
      const goesOn = await take(message);
      taken.sequences.push(message.seq);
      taken.bytes += message.body.length;
      taken.next = add(message.seq, 1);
      if (!goesOn || isFull() || clock.now() - readAt >= stepMs) return ok(taken);
    }
    if (!scan.value.more) taken.next = add(to, 1);
  } while (compare(taken.next, to) <= 0 && clock.now() - startedAt < stepMs);
  return ok(taken);
}

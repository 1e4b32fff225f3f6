import {
  notStarted,
  sequencesBefore,
  type RangeArgs,
  type RangeStep,
} from '#domain/messages/reading/message-search.ts';
import { restAfter, type Probe } from '#domain/messages/reading/read-pace.ts';
import { add, compare, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { identityOf, streamSince } from '#domain/cluster/model/identity.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { streamToReadReply, type StreamToRead } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { leaseFor, type ContentAsker } from '#commands/account/content-access.ts';
import { streamClient } from '#commands/stream-client.ts';
import { keepReader, takeReader } from './kept-readers.ts';
import { RangeReader, type BatchReader } from './range-reader.ts';

/** A step starts no further batch after this time, and decompresses no further message after twice as long (ms). */
const stepMs = 400;
/** About how long a replica stores nothing while it collects a batch of direct gets (ms). */
const directHoldUpMs = 5;

export interface StepWork {
  readonly asker: ContentAsker;
  readonly signal: AbortSignal;
  /** In place of the whole range. It must hold nothing between two steps. */
  readonly only?: BatchReader | undefined;
  /** Returns false to end the step after this message. A promise only where it must: one costs as much as a message. */
  readonly take: (message: StoredMessage) => boolean | Promise<boolean>;
}

/** Reads the start of a range, for as long as a step lasts. */
export async function readRange(deps: PipelineDeps, range: RangeArgs, work: StepWork): Queried<RangeStep> {
  if (range.filter !== '' && !isSubject(range.filter)) return err({ kind: 'unsendable' });
  const before = await probe(deps, range);
  if (!before.ok) return before;
  const replaced = ok({ ...notStarted(range), restMs: 0, isReplaced: true, identity: identityOf(before.value) });
  if (compare(before.value.lastSeq, range.to) < 0) return replaced;
  const reader =
    work.only ?? takeReader(deps, range, before.value.leader) ?? new RangeReader(deps, range, before.value);
  const taken = await takeMessages(deps, range, reader, work, before.value);
  const goesOn = taken.ok && compare(taken.value.next, range.to) <= 0 && reader instanceof RangeReader;
  if (goesOn) keepReader(deps, { ...range, from: taken.value.next }, reader);
  else await reader.close();
  if (!taken.ok) return taken;
  const { sequences, ...progress } = taken.value;
  const { next } = progress;
  // Only the stream's first sequence after the read tells whether a gap is due to expiry.
  const after = await probe(deps, range);
  if (!after.ok) return after;
  const { firstSeq, lastSeq } = after.value;
  if (compare(lastSeq, range.to) < 0 || streamSince(before.value, after.value) === 'replaced') return replaced;
  const passed = sequencesBefore(compare(firstSeq, next) < 0 ? firstSeq : next, range.from);
  const expired = passed - sequences.filter((seq) => compare(seq, firstSeq) < 0).length;
  return ok({ ...progress, messages: sequences.length, expired, isReplaced: false, identity: identityOf(after.value) });
}

async function takeMessages(deps: PipelineDeps, range: RangeArgs, reader: BatchReader, work: StepWork, idle: Probe) {
  const { asker, signal, take } = work;
  const taken = { next: range.from, sequences: new Array<Count>(), bytes: 0, usedReplicas: false, restMs: 0 };
  const elapsed = () => performance.now() - idle.answeredAt;
  const probes: Probe[] = [];
  let probeAfter = 0;
  let goesOn = true;
  while (goesOn && compare(taken.next, range.to) <= 0) {
    if (signal.aborted) return err({ kind: 'aborted' } as const);
    const read = await reader.read(taken.next);
    if (!read.ok) return read;
    const { messages, next, isFromReplica = false } = read.value;
    // The servers are at work on the next batch now.
    if (elapsed() >= probeAfter && compare(next, range.to) <= 0) {
      probeAfter = 1.5 * elapsed();
      void probe(deps, range).then((answer) => answer.ok && probes.push(answer.value));
    }
    await (asker.service?.tenant === undefined ? null : leaseFor(deps, asker, range).turn());
    let left = messages.length;
    for (const message of messages) {
      const answer = take(message);
      goesOn = typeof answer === 'boolean' ? answer : (await answer) && elapsed() < 2 * stepMs;
      taken.sequences.push(message.seq);
      taken.bytes += message.body.length;
      left -= 1;
      if (!goesOn) break;
    }
    taken.next = left === 0 ? next : add(taken.sequences.at(-1) ?? 0, 1);
    taken.usedReplicas ||= isFromReplica;
    taken.restMs = restAfter(idle, probes, elapsed(), isFromReplica ? directHoldUpMs : 0);
    goesOn &&= taken.restMs === 0 && elapsed() < stepMs;
  }
  return ok(taken);
}

async function probe(deps: PipelineDeps, { stream }: RangeArgs): Queried<StreamToRead & Probe> {
  const sentAt = performance.now();
  const info = await streamClient(deps, streamPlace(stream)).info(streamToReadReply);
  const answeredAt = performance.now();
  // Before 2.10 a response has no time, so the whole round trip counts.
  return info.ok ? ok({ ...info.value, sentAt, handledAt: info.value.handledAt || answeredAt, answeredAt }) : info;
}

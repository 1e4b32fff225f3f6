import { ackBody, parseAckSubject } from '#domain/account/consume.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { movedConsumer } from '#domain/streaming/move/configs.ts';
import { consumerStart, rangesText, type DurablePosition } from '#domain/streaming/move/durables.ts';
import type { ConsumerPlan, MovedDurable } from '#domain/streaming/move/move.ts';
import { gapsIn, lowestLimit, type TargetStream } from '#domain/streaming/move/target.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { err, ok } from '#lib/result.ts';
import { subjectOf } from '#transport/account-client.ts';
import { targetSilent, type Attempt } from './context.ts';
import type { CopyEnds } from './copy-range.ts';
import { patience } from './streaming-client.ts';
import { targetTrouble } from './target-stream.ts';

/** While a consumer is being placed, nothing may be redelivered (ms). */
const placingAckWait: DurationMs = 3_600_000;
const maxBatch = 1024;

/**
 * Creates a consumer that delivers the durable's unacknowledged messages and then those that it was never sent. If
 * its acks have gaps, it gets the mark that says so only when they have been made and checked. `allowed`: the highest
 * `max_ack_pending`, or 0.
 */
export async function placeConsumer(
  ends: CopyEnds,
  copy: TargetStream,
  plan: ConsumerPlan,
  position: DurablePosition,
  allowed: number,
): Attempt<MovedDurable> {
  const { stream } = ends;
  const { consumer, durable, clientId, queue } = plan;
  const { lastSent, unacknowledged } = position;
  const { start, lastAcknowledged } = consumerStart(position);
  const counts = { lastSent, pending: unacknowledged.length, pendingRanges: rangesText(unacknowledged) };
  const moved = { consumer, durable, clientId, queue, ...counts };
  const finished = movedConsumer(plan, start, moved);
  const hasGaps = lastAcknowledged >= start;
  const roomy = {
    consumer,
    ackWait: placingAckWait,
    maxAckPending: lowestLimit(unacknowledged.length + maxBatch, allowed),
  };
  const config = hasGaps ? movedConsumer(roomy, start, 'unfinished') : finished;
  const created = await stream.act(consumer, { kind: 'consumerCreate', stream: stream.key, config });
  if (!created.ok) return created;
  if (!hasGaps) return ok(moved);
  const replayed = await replay(ends, consumer, position, Math.max(start, copy.firstSeq), lastAcknowledged);
  if (!replayed.ok) return replayed;
  const info = await stream.consumerInfo(consumer);
  if (!info.ok) return info;
  const { handedBack, next } = replayed.value;
  const undelivered = Math.max(0, copy.lastSeq + 1 - next);
  const gaps = gapsIn(copy);
  const { pending = -1, ackPending } = info.value?.facts ?? {};
  if (ackPending !== handedBack || pending > undelivered || pending < undelivered - gaps) return err(targetSilent);
  const key = consumerKey(stream.key, consumerName(consumer));
  const marked = await stream.act(consumer, { kind: 'consumerUpdate', consumer: key, config: finished });
  return marked.ok ? ok(moved) : marked;
}

/**
 * Acknowledges what the durable had acknowledged, and hands the rest back at the end, so that it does not come again
 * meanwhile. `next`: the first sequence that was not delivered.
 */
async function replay(
  ends: CopyEnds,
  consumer: string,
  { lastSent, unacknowledged }: DurablePosition,
  from: number,
  to: number,
): Attempt<{ readonly handedBack: number; readonly next: number }> {
  const info = await ends.stream.consumerInfo(consumer);
  if (!info.ok || info.value === null) return err(targetSilent);
  const { maxAckPending, maxRequestBatch } = info.value.config;
  const open = new Set(unacknowledged);
  const held: string[] = [];
  let [next, deliveries] = [from, 0];
  while (next <= to) {
    const room = Number(maxAckPending) - held.length;
    const size = lowestLimit(maxBatch, maxRequestBatch, room, ends.source.window, to - next + 1);
    const batch = await ends.stream.pull(consumer, size);
    if (!batch.ok) return batch;
    const done: string[] = [];
    for (const { reply } of batch.value) {
      const facts = parseAckSubject(reply);
      deliveries += 1;
      if (facts?.delivery !== deliveries) return err(targetSilent);
      const sequence = Number(facts.sequence);
      (open.has(sequence) || sequence > lastSent ? held : done).push(reply);
      next = sequence + 1;
    }
    const acknowledged = await settle(ends, done, ackBody({ kind: 'acknowledge' }));
    if (!acknowledged.ok) return acknowledged;
  }
  for (let at = 0; at < held.length; at += maxBatch) {
    const handedBack = await settle(ends, held.slice(at, at + maxBatch), ackBody({ kind: 'negative', delay: 0 }));
    if (!handedBack.ok) return handedBack;
  }
  return ok({ handedBack: held.length, next });
}

/** Only the last is confirmed. A consumer handles them in order, and one that was lost shows in its count afterwards. */
async function settle({ context, stream }: CopyEnds, replies: readonly string[], verdict: string): Attempt {
  const body = new TextEncoder().encode(verdict);
  const acks = replies.flatMap((reply) => subjectOf(reply) ?? []).map((subject) => ({ subject, body, headers: [] }));
  const connected = await stream.connection();
  if (!connected.ok) return connected;
  const { sender, transport } = connected.value;
  const last = acks.pop();
  if (last === undefined) return ok(null);
  const pipe = sender.openPipe(transport, { message: () => undefined, failed: () => undefined });
  if (!pipe.ok) return err(targetSilent);
  for (const ack of acks) pipe.value.publish(ack);
  pipe.value.close();
  const answer = await sender.sendOnce(transport, context.deps.clock, last, patience);
  return answer.ok ? ok(null) : err(targetTrouble(failureOf(answer.error)));
}

import { parseAckSubject } from '#domain/account/consume.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { Pulled, PulledMessage } from '#transport/account-client.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { digestOfDelivered } from './digest.ts';
import { withConsumerOn } from './placed-consumer.ts';
import {
  hindranceOf,
  maxFailures,
  mayPass,
  pauseAfterFailure,
  type DigestedMessage,
  type ReadContext,
  type ReplicaReader,
  type Tried,
} from './reader.ts';
import { ReadWindow } from './read-window.ts';

const batchMessages = 2000;

/** Reads a replica through a temporary consumer. After a fault, a new one continues where it stopped. */
export function consumerReader(context: ReadContext, maxInactivity: DurationMs): ReplicaReader<ServerName | null> {
  const window = new ReadWindow();
  return async (server, { from, to }, take) => {
    let next = from;
    let failures = 0;
    const advance = async (batch: readonly DigestedMessage[]) => {
      next = (batch.at(-1)?.seq ?? to) + 1;
      failures = 0;
      return (await take(batch.filter(({ seq }) => seq <= to))) && next <= to;
    };
    for (; failures < maxFailures && !context.signal.aborted; failures += 1) {
      const read = await withConsumerOn(context, { server, from: next, maxInactivity }, (name, maxBatch) => {
        const size = Math.min(batchMessages, maxBatch || Infinity, to - next + 1);
        return drain(context, () => pullBatch(context, name, size, window), advance);
      });
      if (read.ok || !mayPass(read.error)) return read;
      await pauseAfterFailure(context);
    }
    return err({ kind: 'unread', servers: server === null ? [] : [server] });
  };
}

async function drain(
  context: ReadContext,
  pullNext: () => Tried<Pulled>,
  take: Parameters<ReplicaReader>[2],
): Tried<null> {
  let delivered = 0;
  let next = pullNext();
  for (;;) {
    const pulled = await next;
    if (!pulled.ok) return pulled;
    const { messages, end } = pulled.value;
    // An import without `response_type: stream` lets only the first reply through.
    if (end.kind === 'silent' && messages.length === 1 && context.deps.senders.own(context.place.account) === null)
      return err({ kind: 'noAccess' });
    const hasMore = end.kind === 'complete' || (end.kind === 'status' && end.code === 409 && messages.length > 0);
    if (hasMore) next = pullNext();
    // Lets the request leave, so that the server reads on meanwhile.
    await sleep(context.deps.clock, 0);
    const batch = digestInOrder(messages, delivered);
    delivered += batch.length;
    if (batch.length > 0 && !(await take(batch))) return ok(null);
    if (batch.length < messages.length) break;
    if (end.kind === 'status' && (end.code === 404 || end.code === 408)) return ok(null);
    if (!hasMore) break;
  }
  return err({ kind: 'noResponse' });
}

async function pullBatch(context: ReadContext, name: string, batch: number, window: ReadWindow): Tried<Pulled> {
  const { deps, place, signal } = context;
  const request = { batch, expiresMs: 0 };
  const limited = batch === 1 ? request : { ...request, maxBytes: window.bytes };
  const sentAt = deps.clock.now();
  const pulled = await temporaryConsumer(deps, place, name).pull(limited, signal);
  if (!pulled.ok) return err(hindranceOf(pulled.error));
  const { messages, end } = pulled.value;
  const isTooLarge = batch > 1 && messages.length === 0 && end.kind === 'status' && end.text.includes('MaxBytes');
  if (isTooLarge) return pullBatch(context, name, 1, window);
  const received = messages.reduce((sum, one) => sum + sizeOf(one), 0);
  window.fitTo(received, deps.clock.now() - sentAt);
  return pulled;
}

/** About what a server counts against `max_bytes`. */
function sizeOf({ subject: sentTo, reply, headers, body }: PulledMessage): number {
  return sentTo.length + reply.length + (headers?.join().length ?? 0) + body.length;
}

/** Stops at a delivery that was lost on its way, which would look like a message that the replica lacks. */
function digestInOrder(messages: readonly PulledMessage[], delivered: number): readonly DigestedMessage[] {
  const batch: DigestedMessage[] = [];
  for (const { subject: sentTo, reply, headers, body } of messages) {
    const facts = parseAckSubject(reply);
    if (facts?.delivery !== delivered + batch.length + 1) break;
    const digest = digestOfDelivered(sentTo, headers ?? [], body);
    batch.push({ seq: Number(facts.sequence), time: facts.at, bytes: body.length, digest });
  }
  return batch;
}

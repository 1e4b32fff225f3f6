import {
  ackBody,
  isAckSubjectOf,
  maxFetchBatch,
  maxFetchWaitSeconds,
  parseAckSubject,
  type AckArgs,
  type DeliveredMessage,
  type FetchArgs,
  type FetchEnd,
  type FetchResult,
} from '#domain/account/consume.ts';
import { consumerPlace, streamPlace } from '#domain/base/ids.ts';
import { serverMs, type DurationMs } from '#domain/base/time.ts';
import { onlyMessage, reusesSequences } from '#domain/cluster/model/identity.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { err, ok } from '#lib/result.ts';
import { subjectOf, type PulledMessage, type PullEnd } from '#transport/account-client.ts';
import type { Subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admit, admitTo, nothingToCheck, type Sender } from '#commands/interlock/interlock.ts';
import { clientFailure, ownConnection } from './own-connection.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';

/** The consumer leader confirms within about 10 ms (ms). */
const settleDeadline: DurationMs = 5000;

/** On a slow link, further pulls would use up the ack wait of the first messages before anyone sees them (ms). */
const overtime: DurationMs = 3000;

/**
 * Use the last header of this name: the server appends its headers after the publisher's.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L5371
 */
const pinHeader = 'Nats-Pin-Id';

/** Fetches a consumer's next messages like a client. They are delivered here and count as delivered. */
export async function fetchNext(
  deps: PipelineDeps,
  { consumer, batch, wait, group }: FetchArgs,
  signal: AbortSignal,
): Queried<FetchResult> {
  const { stream, name } = consumerPlace(consumer);
  const { account, domain, name: streamName } = streamPlace(stream);
  const own = deps.senders.own(account);
  const api = deps.apiPrefix(account, domain);
  if (api === null) return err({ kind: own === null ? 'noAccess' : 'notLive' });
  const to = subjectOf([...api, 'CONSUMER', 'MSG', 'NEXT', streamName, name].join('.'));
  if (to === null) return err({ kind: 'unsendable' });
  const limited = {
    batch: Math.min(Math.max(1, Math.floor(batch)), maxFetchBatch),
    wait: Math.min(Math.max(0, wait), maxFetchWaitSeconds * 1000),
    group,
  };
  const admitted = await admit(deps, [stream], nothingToCheck);
  if (!admitted.ok) return admitted;
  const fetched = await pullInSteps(
    admitted.value.sender,
    deps.senders.reaching(account),
    deps.clock,
    to,
    limited,
    signal,
  );
  return fetched.ok ? ok({ ...fetched.value, canSettle: own !== null }) : fetched;
}

/**
 * Each pull asks for as many messages as would fit at the largest size. With `max_bytes`, a replicated consumer would send
 * its final status ahead of the messages, which then count as delivered and never arrive.
 */
async function pullInSteps(
  sender: Sender,
  transport: Transport,
  clock: PipelineDeps['clock'],
  subject: Subject,
  { batch, wait, group }: Omit<FetchArgs, 'consumer'>,
  signal: AbortSignal,
): Queried<Omit<FetchResult, 'canSettle'>> {
  const until = clock.now() + wait;
  const maxPayload = transport.link?.maxPayload ?? batchBytes;
  const deliveries: DeliveredMessage[] = [];
  let pin = group?.pin ?? null;
  for (let room = batchBytes; ;) {
    const request = {
      subject,
      batch: Math.min(batch - deliveries.length, Math.ceil(room / maxPayload)),
      expiresMs: Math.max(0, Math.min(wait, Math.round(until - clock.now()))),
      ...(group && { group: { group: group.name, ...(pin !== null && { id: pin }) } }),
    };
    const pulled = await sender.pull(transport, clock, request, signal);
    if (!pulled.ok && (deliveries.length === 0 || signal.aborted)) return err(failureOf(pulled.error));
    if (!pulled.ok) return ok({ deliveries, pin, end: 'connectionLost', text: '' });
    const { messages, end } = pulled.value;
    const ended = endOf(end);
    deliveries.push(...messages.map(deliveryOf));
    pin =
      ended.end === 'unpinned'
        ? null
        : (messages.at(-1)?.headers?.findLast(([name]) => name === pinHeader)?.[1] ?? pin);
    if (end.kind !== 'complete' || deliveries.length === batch) return ok({ deliveries, pin, ...ended });
    const sizes = messages.map(({ body, headers }) => body.length + (headers?.join().length ?? 0));
    room -= sizes.reduce((sum, size) => sum + size);
    if (room <= Math.max(...sizes) || clock.now() > until + overtime)
      return ok({ deliveries, pin, end: 'limitReached', text: '' });
  }
}

/** Sends the acknowledgement for a delivery once, and waits for the consumer leader to confirm it. */
export async function settle(deps: PipelineDeps, args: AckArgs): Queried<null> {
  const { stream } = consumerPlace(args.consumer);
  const transport = ownConnection(deps, streamPlace(stream).account);
  if (!transport.ok) return transport;
  const to = isAckSubjectOf(args.consumer, args.reply) ? subjectOf(args.reply) : null;
  const delivery = parseAckSubject(args.reply);
  if (to === null || delivery === null) return err({ kind: 'unsendable' });
  const body = new TextEncoder().encode(ackBody(args.verdict));
  // It ends a fetch, which a run that has begun since must not turn into a second delivery.
  const admitted = await admitTo({ ...deps, runOn: undefined }, { stream }, ({ stored }) => {
    // In a stream that was created again, the same subject acknowledges another message.
    const isOther = reusesSequences(onlyMessage(delivery.sequence, delivery.at), stored);
    return isOther ? Promise.resolve(err({ kind: 'notSent', reason: 'streamReplaced' })) : nothingToCheck();
  });
  if (!admitted.ok) return admitted;
  const answer = await admitted.value.sender.sendOnce(
    transport.value,
    deps.clock,
    { subject: to, body, headers: [] },
    settleDeadline,
  );
  return answer.ok ? ok(null) : err(clientFailure(answer.error));
}

function deliveryOf({ subject: sentTo, headers, body, reply }: PulledMessage): DeliveredMessage {
  const facts = parseAckSubject(reply) ?? { sequence: 0, delivery: 0, times: 0, at: serverMs(0), pending: 0 };
  return { subject: sentTo, headers, body, reply: reply.startsWith('$JS.ACK.') ? reply : null, ...facts };
}

/** Status texts from the server source (2.10 to 2.15). */
const ends: readonly (readonly [code: number, pattern: RegExp, end: FetchEnd])[] = [
  [404, /./, 'empty'],
  [408, /./, 'expired'],
  [409, /^Consumer Deleted/i, 'consumerDeleted'],
  [409, /^Leadership Change|^Server Shutdown/i, 'leaderChanged'],
  [409, /MaxAckPending|^Exceeded Max ?Ack/i, 'ackPendingFull'],
  [423, /./, 'unpinned'],
];

function endOf(end: PullEnd): Pick<FetchResult, 'end' | 'text'> {
  switch (end.kind) {
    case 'complete':
    case 'connectionLost':
    case 'silent':
      return { end: end.kind, text: '' };
    case 'noResponders':
      return { end: 'nobodyListens', text: '' };
    case 'status': {
      const { code, text } = end;
      const known = ends.find(([status, pattern]) => status === code && pattern.test(text));
      return { end: known?.[2] ?? 'refused', text: `${code} ${text}` };
    }
  }
}

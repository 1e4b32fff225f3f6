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
} from '../../domain/account/queries/consume';
import { consumerPlace, streamPlace } from '../../domain/base/ids';
import { serverMs, type DurationMs } from '../../domain/base/time';
import { err, mapValue, ok } from '../../lib/result';
import {
  pull,
  sendOnce,
  subjectOf,
  type PulledMessage,
  type PullEnd,
  type PullRequest,
} from '../../transport/account-client';
import type { PipelineDeps } from '../deps';
import { failureOf, type Queried } from './api-request';
import { clientFailure, ownConnection } from './own-connection';
import { batchBytes } from './scan-forward';

/** The consumer leader confirms within about 10 ms (ms). */
const settleDeadline: DurationMs = 5000;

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
  const request = {
    subject: to,
    batch: Math.min(Math.max(1, Math.floor(batch)), maxFetchBatch),
    expiresMs: Math.min(Math.max(0, wait), maxFetchWaitSeconds * 1000),
    ...(group === null ? {} : { group: { group: group.name, ...(group.pin === null ? {} : { id: group.pin }) } }),
  };
  const pulled = await pullWithin(batchBytes, request, (one) =>
    pull(deps.senders.reaching(account), deps.clock, one, signal),
  );
  if (!pulled.ok) return err(failureOf(pulled.error));
  const { messages, end } = pulled.value;
  const ended = endOf(end);
  const pinFromHeader = messages.at(-1)?.headers?.findLast(([name]) => name === pinHeader)?.[1];
  const pin = ended.end === 'unpinned' ? null : (pinFromHeader ?? group?.pin ?? null);
  return ok({ deliveries: messages.map(deliveryOf), ...ended, canSettle: own !== null, pin });
}

/** The server stops at the limit, so that nothing counts as delivered that does not arrive. One larger message passes. */
async function pullWithin(
  maxBytes: number,
  request: PullRequest,
  send: (request: PullRequest) => ReturnType<typeof pull>,
): ReturnType<typeof pull> {
  if (request.batch === 1) return send(request);
  const pulled = await send({ ...request, maxBytes });
  if (!pulled.ok || pulled.value.messages.length > 0 || pulled.value.end.kind !== 'status') return pulled;
  const { end } = pulled.value;
  const ofConsumer = Number(/MaxRequestMaxBytes of (\d+)/.exec(end.text)?.[1]);
  if (ofConsumer < maxBytes) return pullWithin(ofConsumer, request, send);
  if (endOf(end).end !== 'byteLimit') return pulled;
  return mapValue(await send({ ...request, batch: 1 }), (one) => (one.end.kind === 'complete' ? { ...one, end } : one));
}

/** Sends the acknowledgement for a delivery once, and waits for the consumer leader to confirm it. */
export async function settle(deps: PipelineDeps, args: AckArgs): Queried<null> {
  const { stream } = consumerPlace(args.consumer);
  const transport = ownConnection(deps, streamPlace(stream).account);
  if (!transport.ok) return transport;
  const to = isAckSubjectOf(args.consumer, args.reply) ? subjectOf(args.reply) : null;
  if (to === null) return err({ kind: 'unsendable' });
  const body = new TextEncoder().encode(ackBody(args.verdict));
  const answer = await sendOnce(transport.value, deps.clock, { subject: to, body, headers: [] }, settleDeadline);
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
  [409, /^Message Size Exceeds MaxBytes/i, 'byteLimit'],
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

import type { DurationMs } from '#domain/base/time.ts';
import type { ChannelMessage } from '#domain/streaming/move/digest.ts';
import type { MoveError } from '#domain/streaming/move/move.ts';
import { ownClientPrefix } from '#domain/streaming/move/names.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { sendOnce, subjectOf } from '#transport/account-client.ts';
import { openPipe, type Pipe } from '#transport/pipe.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import {
  acknowledgement,
  channelMessage,
  closeRequest,
  connectRequest,
  connectResponse,
  subscriptionRequest,
  subscriptionResponse,
  type SubscriptionOptions,
} from '#wire/ops/streaming-client.ts';
import { sourceSilent, type Attempt, type SourceContext } from './context.ts';
import { Mailbox } from './mailbox.ts';

/** Long enough for a server that syncs a busy disk, short enough to notice a failover (ms). */
export const patience: DurationMs = 4000;

export interface ChannelReader {
  readonly messages: Mailbox<ChannelMessage>;
  readonly maxInFlight: number;
  readonly acknowledge: (sequence: number) => void;
}

/**
 * Connects as a client, subscribes, runs `read` and closes again. If the server does not get the close, it replaces
 * this client when the same id connects again.
 */
export async function withSubscription<Value>(
  context: SourceContext,
  clientId: string,
  options: SubscriptionOptions,
  read: (reader: ChannelReader) => Attempt<Value>,
  onConnecting?: (heartbeatInbox: string) => void,
): Attempt<Value> {
  const { transport } = context.source;
  if (transport === null) return err(sourceSilent);
  const messages = new Mailbox<ChannelMessage>(context.deps.clock);
  const failed = (error: TransportError) => messages.fail(troubleOf(error));
  const abort = () => messages.fail(sourceSilent);
  const heartbeats = openPipe(transport, { failed, message: (_payload, reply) => answer(reply) });
  if (!heartbeats.ok) return err(troubleOf(heartbeats.error));
  const answer = (reply: string) => publish(heartbeats.value, reply, new Uint8Array());
  const deliveries = openPipe(transport, {
    failed,
    message: (payload) => {
      const message = channelMessage(payload);
      if (message === null) messages.fail(sourceSilent);
      else messages.put(message);
    },
  });
  context.signal.addEventListener('abort', abort);
  try {
    if (!deliveries.ok) return err(troubleOf(deliveries.error));
    const ask = asker(context, transport);
    onConnecting?.(heartbeats.value.inbox);
    const hello = connectRequest(clientId, heartbeats.value.inbox);
    const client = await ask(discoverSubject(context), hello, connectResponse);
    if (!client.ok) return client;
    const wish = subscriptionRequest(clientId, deliveries.value.inbox, options);
    const subscribed = await ask(client.value.subscribeTo, wish, subscriptionResponse);
    const ackInbox = subjectOf(subscribed.ok ? subscribed.value.ackInbox : '');
    const acknowledge = (sequence: number) => {
      if (ackInbox !== null)
        deliveries.value.publish({ subject: ackInbox, body: acknowledgement(options.channel, sequence), headers: [] });
    };
    if (context.signal.aborted) abort();
    const result = subscribed.ok ? await read({ messages, acknowledge, maxInFlight: options.maxInFlight }) : subscribed;
    await ask(client.value.closeTo, closeRequest(clientId), () => ({ error: '' }));
    return result;
  } finally {
    context.signal.removeEventListener('abort', abort);
    heartbeats.value.close();
    if (deliveries.ok) deliveries.value.close();
  }
}

/** Connects as a client and closes again. A user who may not close would leave durables online. */
export async function tryConnecting(context: SourceContext): Attempt {
  const { transport } = context.source;
  if (transport === null) return err(sourceSilent);
  const ask = asker(context, transport);
  const clientId = ownClientPrefix + randomId();
  const client = await ask(discoverSubject(context), connectRequest(clientId, transport.inbox()), connectResponse);
  const closed = client.ok ? await ask(client.value.closeTo, closeRequest(clientId), () => ({ error: '' })) : client;
  return closed.ok ? ok(null) : closed;
}

export function discoverSubject({ source, clusterId }: SourceContext): string {
  return `${source.discoverPrefix(clusterId)}.${clusterId}`;
}

function publish(pipe: Pipe, to: string, body: Uint8Array): void {
  const subject = subjectOf(to);
  if (subject !== null) pipe.publish({ subject, body, headers: [] });
}

function asker({ deps }: SourceContext, transport: Transport) {
  return async <Response extends { readonly error: string }>(
    to: string,
    body: Uint8Array,
    decode: (payload: Uint8Array) => Response | null,
  ): Attempt<Response> => {
    const subject = subjectOf(to);
    if (subject === null) return err(sourceSilent);
    const reply = await sendOnce(transport, deps.clock, { subject, body, headers: [] }, patience);
    if (!reply.ok) return err(troubleOf(reply.error));
    const response = decode(reply.value);
    return response?.error === '' ? ok(response) : err({ kind: 'sourceSilent', detail: response?.error ?? null });
  };
}

/** In the words of the server's own error. */
function troubleOf({ code }: TransportError): MoveError {
  return code === 'denied' ? { kind: 'sourceSilent', detail: 'Permissions Violation' } : sourceSilent;
}

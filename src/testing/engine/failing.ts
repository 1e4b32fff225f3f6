import type { NatsConnection } from 'nats.ws';
import { allFailures, type FailureFilter, type FailureQuery } from '#domain/failures/listing.ts';

/**
 * Starts a worker that replies to each message with what follows the `|` in its body, such as `-NAK` or `+TERM why`.
 * Returns the request that creates its consumer `worker`, which gives up on a message after one delivery.
 */
export function startEchoWorker(client: NatsConnection, stream: string) {
  const inbox = `deliver.${stream}`;
  client.subscribe(inbox, { callback: (_, message) => void message.respond(message.string().split('|')[1]) });
  const patience = { max_deliver: 1, ack_wait: 3600e9, max_ack_pending: 5000 };
  const config = { durable_name: 'worker', deliver_subject: inbox, ack_policy: 'explicit', ...patience };
  return [`CONSUMER.DURABLE.CREATE.${stream}.worker`, { stream_name: stream, config }] as const;
}

export function failureQuery(filter: Partial<FailureFilter>, groupBy: FailureQuery['groupBy'] = null): FailureQuery {
  return { filter: { ...allFailures, ...filter }, groupBy, offset: 0 };
}

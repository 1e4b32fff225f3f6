import { RequestStrategy, type NatsConnection } from 'nats.ws';

/**
 * Fetches and acknowledges a consumer's unprocessed messages.
 * @param batch maximum number of messages
 * @returns whether the consumer exists, and the stream sequence of the last message, or 0 if there was none.
 *   May also reject if the consumer is gone
 */
export async function readBatch(
  connection: NatsConnection,
  stream: string,
  consumer: string,
  batch: number,
): Promise<{ answered: boolean; last: number }> {
  const request = new TextEncoder().encode(JSON.stringify({ batch, no_wait: true }));
  const replies = await connection.requestMany(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${consumer}`, request, {
    strategy: RequestStrategy.Count,
    maxMessages: batch,
    maxWait: 500,
    // Messages arrive with their original subject, which the shared request inbox would not match.
    noMux: true,
  });
  let last = 0;
  let answered = false;
  for await (const message of replies) {
    answered = true;
    // A message without a reply subject is a status: there are no more messages.
    if (!message.reply) break;
    last = streamSequence(message.reply);
    message.respond();
  }
  return { answered, last };
}

/**
 * @param reply `$JS.ACK.<stream>.<consumer>.<deliveries>.<stream sequence>.…`, or with domain and account
 *   before the stream
 */
function streamSequence(reply: string) {
  const tokens = reply.split('.');
  return Number(tokens.length > 9 ? tokens[7] : tokens[5]);
}

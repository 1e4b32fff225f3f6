import { field, fields, nanoseconds, optional, text } from './decode.ts';
import { family } from './family.ts';

/**
 * What a consumer with `sample_freq` publishes for an ack. Its time counts from the latest delivery or report of progress.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/consumer.go#L3836-L3860
 */
export const ackSample = family('CONSUMER.ACK', (value) => {
  const sample = fields(value);
  return { time: field(sample, 'ack_time', nanoseconds), domain: optional(sample, 'domain', text, '') };
});

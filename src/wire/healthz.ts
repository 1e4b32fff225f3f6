import { accountId, consumerName, streamName } from '#domain/base/ids.ts';
import type { HealthError, HealthzReply } from '#domain/replies/servers.ts';
import { field, fields, nameOrNull, oneOf, optional, rows, text, textOrNull } from './decode.ts';
import { systemFamily } from './family.ts';

/** `$SYS.REQ.SERVER.*.HEALTHZ`. An unhealthy server also responds with data, so that is not a refusal. */
export const healthzReply = systemFamily<HealthzReply>('HEALTHZ', (data, server) => {
  const first = optional(data, 'error', textOrNull, null);
  return {
    server,
    status: field(data, 'status', oneOf('ok', 'unavailable', 'error')) ?? 'unknown',
    errors:
      first === null
        ? rows(data, 'errors', healthError)
        : [{ account: null, stream: null, consumer: null, text: first }],
  };
});

function healthError(value: unknown): HealthError {
  const error = fields(value);
  return {
    account: optional(error, 'account', nameOrNull(accountId), null),
    stream: optional(error, 'stream', nameOrNull(streamName), null),
    consumer: optional(error, 'consumer', nameOrNull(consumerName), null),
    text: optional(error, 'error', text, ''),
  };
}

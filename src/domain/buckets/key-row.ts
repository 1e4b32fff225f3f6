import { fieldsOf, type StreamMessage } from '#domain/messages/reading/messages.ts';
import type { KeyOperation, KeyRow } from './buckets.ts';

type Headed = Pick<StreamMessage, 'headers'>;

const header = ({ headers }: Headed, wanted: string) => fieldsOf(headers).find(([name]) => name === wanted)?.[1] ?? '';

/**
 * When a limit removes the last value, the server leaves a marker with the reason (2.11+, ADR-43). An operation that no
 * client knows has a value.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L694
 */
function operationOf(message: Headed): KeyOperation {
  const reason = header(message, 'Nats-Marker-Reason');
  if (reason !== '') return reason === 'Remove' ? 'delete' : 'purge';
  const operation = header(message, 'KV-Operation');
  return operation === 'DEL' ? 'delete' : operation === 'PURGE' ? 'purge' : 'put';
}

/** Whether a message of a bucket says that its key was removed. */
export const isMarker = (message: Headed): boolean => operationOf(message) !== 'put';

/** For a message without its body, whose size the server has added as the last header. */
export function keyRowOf(message: Pick<StreamMessage, 'headers' | 'subject' | 'seq' | 'time'>, bucket: string): KeyRow {
  const { subject, seq, time, headers } = message;
  const keyAt = subject.indexOf('.', '$KV.'.length) + 1;
  const storedAs = subject.slice('$KV.'.length, keyAt - 1);
  const size = Number(fieldsOf(headers).findLast(([name]) => name === 'Nats-Msg-Size')?.[1]);
  const ttl = header(message, 'Nats-TTL');
  return {
    key: subject.slice(keyAt),
    revision: seq,
    operation: operationOf(message),
    at: time,
    size: Number.isSafeInteger(size) && size >= 0 ? size : null,
    ...(ttl !== '' && { ttl }),
    ...(storedAs !== bucket && { storedAs }),
  };
}

import { fieldsOf, type StreamMessage } from '#domain/messages/reading/messages.ts';

/** Whether a message of a bucket says that its key was removed. An operation that no client knows has a value. */
export function isMarker({ headers }: Pick<StreamMessage, 'headers'>): boolean {
  return fieldsOf(headers).some(
    ([name, value]) => name === 'Nats-Marker-Reason' || (name === 'KV-Operation' && ['DEL', 'PURGE'].includes(value)),
  );
}

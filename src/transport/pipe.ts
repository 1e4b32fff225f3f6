import { err, ok, type Result } from '../lib/result';
import { nativeOf, publishOver, statusOf, type ClientMessage } from './account-client';
import type { Subject } from './subject';
import type { Transport, TransportError } from './transport';

/** One inbox, for exchanges with too many messages to give each its own. It ends with the current socket. */
export interface Pipe {
  readonly inbox: Subject;
  /** Replies arrive at the inbox. */
  request(message: ClientMessage): void;
  publish(message: ClientMessage): void;
  close(): void;
}

export interface PipeHandler {
  /** `reply` is empty if the sender expects none. */
  readonly message: (payload: Uint8Array, reply: string) => void;
  /** Something was not sent or found no subscriber, or the socket has ended. */
  readonly failed: (error: TransportError) => void;
}

export function openPipe(transport: Transport, handler: PipeHandler): Result<Pipe, TransportError> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  const { link, native } = connected.value;
  if (native.isClosed()) return err({ code: 'notConnected' });
  const inbox = transport.inbox();
  const used = new Set<string>();
  const subscription = native.subscribe(inbox, {
    callback: (error, message) => {
      if (error) handler.failed({ code: 'denied', operation: 'subscribe' });
      else if (statusOf(message)?.code === 503) handler.failed({ code: 'noResponders' });
      else handler.message(message.data, message.reply ?? '');
    },
  });
  const undo = [
    () => !native.isClosed() && !subscription.isClosed() && subscription.unsubscribe(),
    link.onDenied((denied) => used.has(denied) && handler.failed({ code: 'denied', operation: 'publish' })),
    link.onEnd(() => handler.failed({ code: 'interrupted' })),
  ];
  const send = (message: ClientMessage, reply: Subject | null) => {
    used.add(message.subject);
    const error = publishOver(transport, connected.value, message, reply);
    if (error !== null) handler.failed(error);
  };
  return ok({
    inbox,
    request: (message) => send(message, inbox),
    publish: (message) => send(message, null),
    close: () => undo.forEach((one) => one()),
  });
}

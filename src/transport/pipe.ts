import { err, ok, type Result } from '#lib/result.ts';
import { nativeOf, openInbox, publishOver, statusOf, type ClientMessage } from './account-client.ts';
import type { Subject } from './subject.ts';
import type { Transport, TransportError } from './transport.ts';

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
  if (connected.value.native.isClosed()) return err({ code: 'notConnected' });
  const inbox = transport.inbox();
  const used = new Set<string>();
  const close = openInbox(connected.value, inbox, {
    message: (message) => {
      if (statusOf(message)?.code === 503) handler.failed({ code: 'noResponders' });
      else handler.message(message.data, message.reply ?? '');
    },
    isOwn: (subject) => used.has(subject),
    denied: handler.failed,
    ended: () => handler.failed({ code: 'interrupted' }),
  });
  const send = (message: ClientMessage, reply: Subject | null) => {
    used.add(message.subject);
    const error = publishOver(transport, connected.value, message, reply);
    if (error !== null) handler.failed(error);
  };
  return ok({
    inbox,
    request: (message) => send(message, inbox),
    publish: (message) => send(message, null),
    close,
  });
}

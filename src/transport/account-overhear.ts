import { ok, type Result } from '#lib/result.ts';
import { nativeOf, openInbox } from './account-client.ts';
import type { Subject } from './subject.ts';
import type { Transport, TransportError, Unsubscribe } from './transport.ts';

export interface Overhearer {
  readonly message: (message: { readonly reply: string; readonly body: Uint8Array }) => void;
  /** Nothing more arrives: the subscription is denied, or its socket has ended. */
  readonly ended: (why: 'denied' | 'connectionLost') => void;
}

/** Receives what other clients of the account publish, with its reply subject, for as long as the current socket lasts. */
export function overhear(transport: Transport, on: Subject, listener: Overhearer): Result<Unsubscribe, TransportError> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  return ok(
    openInbox(connected.value, on, {
      message: ({ reply = '', data }) => listener.message({ reply, body: data }),
      isOwn: () => false,
      denied: () => listener.ended('denied'),
      ended: () => listener.ended('connectionLost'),
    }),
  );
}

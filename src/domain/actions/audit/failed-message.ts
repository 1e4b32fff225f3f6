import type { ConsumerKey } from '../../base/ids';
import type { LocalMs, ServerMs } from '../../base/time';

/** A message that a consumer will not deliver again, although no client has acknowledged it. */
export interface FailedMessage {
  readonly consumer: ConsumerKey;
  /** The digits of its stream sequence, which may be too large for a number. */
  readonly sequence: string;
  readonly event: 'maxDeliveries' | 'messageTerminated';
  readonly deliveries: number | null;
  /** The text of the client or the server that terminated it. */
  readonly why: string | null;
  readonly at: LocalMs;
  /** By the server's clock. A message that was stored later is another one with the same sequence. */
  readonly time: ServerMs | null;
}

/** The newest are kept. */
export const maxFailedMessages = { perConsumer: 100, total: 3000 } as const;

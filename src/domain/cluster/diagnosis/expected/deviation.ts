import type { ConsumerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { EventClient } from '#domain/replies/client-event.ts';

/** How an expected stream or consumer was lost. */
export interface Disappearance {
  /** `noticed`: only its absence was seen, at this time. `inConclave`: an action of Conclave deleted it. */
  readonly how: 'noticed' | 'deleted' | 'inConclave';
  readonly at: LocalMs;
  /** `null` unless the servers named one. */
  readonly client: Pick<EventClient, 'name' | 'user' | 'address'> | null;
}

/** An expected stream or consumer that is missing or set differently. It stays so while that cannot be checked. */
export interface Deviation {
  readonly stream: StreamKey;
  readonly consumer: ConsumerName | null;
  readonly accountName: string;
  /** `null`: it exists. */
  readonly gone: Disappearance | null;
  /** By the servers' field names. `from` is the saved value; `null`: not set. */
  readonly changes: readonly { readonly field: string; readonly from: string | null; readonly to: string | null }[];
}

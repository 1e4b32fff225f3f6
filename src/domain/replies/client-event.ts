import type { Count } from '#domain/base/count.ts';
import type { ConsumerName, DomainName, ServerName, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from './jsz.ts';
import type { AssetEvent } from './observation.ts';

/** The client that an event names. Of one that came through an import, servers report only the account. */
export interface EventClient {
  readonly account: string | null;
  readonly name: string | null;
  readonly user: string | null;
  /** The server named a user, which was dropped because it may be a secret. */
  readonly isUserWithheld: boolean;
  readonly address: string | null;
  /** The client library and its version: `go 1.45.0`. */
  readonly language: string | null;
}

/** `$SYS.SERVER.<id>.CLIENT.AUTH.ERR` */
export interface RefusedLogin {
  readonly kind: 'loginRefused';
  readonly id: string;
  readonly server: ServerName;
  readonly client: EventClient;
  readonly reason: string | null;
  /** From the start of the connection to its refusal. */
  readonly waited: DurationMs | null;
  /** It sent something other than CONNECT. */
  readonly isProbe?: true;
}

/** An advisory that only its own account receives. It does not name that account. */
export type AccountEvent = {
  readonly id: string;
  readonly domain: DomainName;
  readonly stream: StreamName;
  readonly consumer: ConsumerName | null;
} & (
  | { readonly kind: 'change'; readonly action: AssetAction }
  /** The audit advisory of a request that succeeded. Creating what exists already succeeds, and updates a consumer. */
  | {
      readonly kind: 'request';
      readonly action: AssetAction | 'purged' | 'messageDeleted';
      readonly client: EventClient | null;
      /** The configuration after the request. */
      readonly config: AssetConfig | null;
      readonly purged: number | null;
    }
  | {
      readonly kind: 'failedMessage';
      readonly event: 'maxDeliveries' | 'messageTerminated';
      readonly time: ServerMs | null;
      readonly sequence: Count;
      readonly deliveries: number | null;
      readonly why: string | null;
    }
  | {
      readonly kind: 'other';
      readonly event: AssetEvent;
      readonly client: EventClient | null;
      readonly why: string | null;
    }
);

export type AssetAction = 'created' | 'updated' | 'deleted';

export type AssetConfig = ReportedStreamConfig | ReportedConsumerConfig;

/** The groups of subjects that client events arrive on. In a flood, each is paused on its own. */
export type EventChannel = 'requests' | 'streams' | 'consumers' | 'messages' | 'logins';

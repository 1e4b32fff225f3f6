import type { AccountId, DomainName, StreamName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { AccountAccess, ConnectionState, Observation, RequestKind } from '#domain/replies/observation.ts';
import type { ApiEntry, LookupEntry } from './decode-api.ts';

/**
 * One raw input. Everything the model learns passes through as an intake entry, so replaying a recorded log gives the
 * same model. Contains no credentials: none of the replies or events collected here carry them.
 */
export type IntakeEntry =
  | { readonly kind: 'link'; readonly at: LocalMs; readonly link: ConnectionState }
  /** The servers are read through their monitoring ports. */
  | { readonly kind: 'ports'; readonly at: LocalMs }
  | {
      readonly kind: 'roundBegin';
      readonly at: LocalMs;
      readonly round: number;
      readonly request: RequestKind;
      readonly subject: string;
      readonly body: string;
    }
  | {
      readonly kind: 'reply';
      readonly at: LocalMs;
      readonly round: number;
      readonly family: ReplyFamily;
      readonly payload: Uint8Array;
    }
  | {
      readonly kind: 'roundEnd';
      readonly at: LocalMs;
      readonly round: number;
      readonly interrupted: boolean;
      /** Replies that arrived but could not be decompressed. */
      readonly damaged: number;
    }
  /** `account`: it came over that account's own connection. */
  | {
      readonly kind: 'event';
      readonly at: LocalMs;
      readonly subject: string;
      readonly payload: Uint8Array;
      readonly account?: AccountId;
    }
  | ({ readonly kind: 'api' } & ApiEntry)
  | ({ readonly kind: 'lookup' } & LookupEntry)
  | Extract<Observation, { readonly kind: 'periods' | 'oversize' }>
  | { readonly kind: 'access'; readonly at: LocalMs; readonly account: AccountId; readonly access: AccountAccess }
  /** All pages of `STREAM.NAMES` of one account. */
  | {
      readonly kind: 'names';
      readonly at: LocalMs;
      readonly account: AccountId;
      /** Domain of the API that responded. Omitted while unknown. */
      readonly domain?: DomainName;
      readonly pages: readonly Uint8Array[];
    }
  /** `STREAM.INFO` replies for streams that are listed by name but that no server reports details of. */
  | {
      readonly kind: 'untold';
      readonly at: LocalMs;
      readonly account: AccountId;
      readonly infos: readonly { readonly stream: StreamName; readonly payload: Uint8Array }[];
    };

/**
 * How to decode a round's replies. `placement`: JSZ with the streams of every account. `accounts`: of some accounts.
 */
export type ReplyFamily =
  | 'idz'
  | 'responder'
  | 'statsz'
  | 'summary'
  | 'placement'
  | 'account'
  | 'accounts'
  | 'tenantSummary'
  | 'tenantPlacement'
  | 'health'
  | 'routes'
  | 'gateways'
  | 'leafs'
  | 'raft';

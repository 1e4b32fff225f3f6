import type { AccountId, DomainName, StreamName } from '../domain/base/ids';
import type { LocalMs } from '../domain/base/time';
import type { AccountAccess, ConnectionState, RequestKind } from '../domain/replies/observation';

/**
 * One thing that came in. Everything the model ever learns passes as one of these, so that a recorded log gives the same
 * model again. Holds no login data: those never enter a reply or an event that is asked for here.
 */
export type IntakeEntry =
  | { readonly kind: 'link'; readonly at: LocalMs; readonly link: ConnectionState }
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
      /** Replies that came but could not be unpacked. */
      readonly damaged: number;
    }
  | { readonly kind: 'event'; readonly at: LocalMs; readonly subject: string; readonly payload: Uint8Array }
  | { readonly kind: 'access'; readonly at: LocalMs; readonly account: AccountId; readonly access: AccountAccess }
  /** All pages of `STREAM.NAMES` of one account. */
  | {
      readonly kind: 'names';
      readonly at: LocalMs;
      readonly account: AccountId;
      /** Of the API that answered; left out while that is not known. */
      readonly domain?: DomainName;
      readonly pages: readonly Uint8Array[];
    }
  /** Answers to `STREAM.INFO` of streams that are named, and that no server tells more of. */
  | {
      readonly kind: 'untold';
      readonly at: LocalMs;
      readonly account: AccountId;
      readonly infos: readonly { readonly stream: StreamName; readonly payload: Uint8Array }[];
    };

/**
 * How the replies of a round are to be read. `placement`: JSZ that asked for the streams of every account; `accounts`: of
 * some of them.
 */
export type ReplyFamily =
  | 'idz'
  | 'statsz'
  | 'summary'
  | 'placement'
  | 'account'
  | 'accounts'
  | 'health'
  | 'routes'
  | 'gateways'
  | 'leafs'
  | 'raft';

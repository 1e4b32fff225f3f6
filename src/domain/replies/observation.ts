import type {
  AccountId,
  ConsumerName,
  DomainName,
  PeerId,
  ServerId,
  ServerName,
  StreamName,
} from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { AccountDetail, JszReply } from './jsz.ts';
import type { ApiReport, ConsumerLookup } from './listed.ts';
import type { RaftzReply } from './raftz.ts';
import type { ServerInfo } from './server.ts';
import type { GatewayzReply, HealthzReply, LeafzReply, RoutezReply } from './servers.ts';
import type { StatszReply } from './statsz.ts';

/**
 * The input of the model. `wire/` decodes incoming messages into observations, `domain/cluster/facts` folds them,
 * and `domain/cluster/assembly` assembles the model. Observations may be reordered, duplicated or lost.
 */
export type Observation =
  | { readonly kind: 'link'; readonly at: LocalMs; readonly link: ConnectionState }
  /** The servers are read through their monitoring ports. */
  | { readonly kind: 'ports'; readonly at: LocalMs }
  /** Repeated under the same id when a late reply adds to it. */
  | { readonly kind: 'round'; readonly round: PollRound }
  /** A reply after the end of its round, whatever it says. */
  | { readonly kind: 'lateReply'; readonly at: LocalMs; readonly server: ServerName }
  | { readonly kind: 'statsz'; readonly at: LocalMs; readonly reply: StatszReply }
  /** JSZ `{}`: totals and meta group, no details. */
  | { readonly kind: 'summary'; readonly at: LocalMs; readonly reply: JszReply }
  /** JSZ `{streams}` from one server, for every account. A stream that it omits has no replica there. */
  | { readonly kind: 'placement'; readonly at: LocalMs; readonly reply: JszReply }
  /** `$SYS.REQ.ACCOUNT.<acc>.JSZ`: the same for one account. */
  | {
      readonly kind: 'accountPlacement';
      readonly at: LocalMs;
      readonly server: ServerInfo;
      readonly account: AccountDetail;
    }
  /** The same from a server that was asked alone, whose positions cannot be compared with other servers'. */
  | {
      readonly kind: 'accountDetails';
      readonly at: LocalMs;
      readonly server: ServerInfo;
      readonly account: AccountDetail;
    }
  /** Whether the account's consumers are left out of its polls, because a reply with them would be too large. */
  | { readonly kind: 'oversize'; readonly at: LocalMs; readonly account: AccountId; readonly isOversize: boolean }
  | ({ readonly kind: 'lookup' } & ConsumerLookup)
  | { readonly kind: 'periods'; readonly at: LocalMs; readonly periods: PollPeriods }
  /** An account as a tenant's own user gets it, for whom there is no other account. */
  | {
      readonly kind: 'tenantReport';
      readonly at: LocalMs;
      readonly server: ServerInfo;
      /** Empty if the server does not have the account. */
      readonly accounts: readonly AccountDetail[];
      /** The streams were requested. */
      readonly full: boolean;
    }
  /** A server's answer to the liveness poll of an ordinary user. */
  | { readonly kind: 'server'; readonly at: LocalMs; readonly server: ServerInfo }
  | ({ readonly kind: 'api' } & ApiReport)
  | { readonly kind: 'health'; readonly at: LocalMs; readonly reply: HealthzReply }
  | { readonly kind: 'routes'; readonly at: LocalMs; readonly reply: RoutezReply }
  | { readonly kind: 'gateways'; readonly at: LocalMs; readonly reply: GatewayzReply }
  | { readonly kind: 'leafs'; readonly at: LocalMs; readonly reply: LeafzReply }
  /** RAFTZ for one group; only its peers report it. */
  | { readonly kind: 'raft'; readonly at: LocalMs; readonly reply: RaftzReply }
  | { readonly kind: 'access'; readonly at: LocalMs; readonly account: AccountId; readonly access: AccountAccess }
  /** `STREAM.NAMES` of one account, complete (all pages). */
  | {
      readonly kind: 'names';
      readonly at: LocalMs;
      readonly account: AccountId;
      /** The domain of the API that responded, from its `INFO`; omitted while unknown. */
      readonly domain?: DomainName;
      readonly names: readonly StreamName[];
    }
  /** An account's streams that the servers do not run, with their reasons; covers all streams that were queried. */
  | {
      readonly kind: 'offline';
      readonly at: LocalMs;
      readonly account: AccountId;
      readonly reasons: ReadonlyMap<StreamName, string>;
    }
  | { readonly kind: 'departure'; readonly at: LocalMs; readonly server: ServerInfo; readonly how: Departure }
  | { readonly kind: 'advisory'; readonly at: LocalMs; readonly advisory: Advisory };

/** State of the connection to the cluster. Only `live` means that requests are being answered. */
export type ConnectionState = 'connecting' | 'live' | 'stale' | 'reconnecting' | 'refused' | 'closed';

export type Departure = 'shutdown' | 'lameduck';

/** How `$JS.API` of an account is reached: an import under a prefix, a connection of the account itself, or not at all. */
export type AccountAccess = 'prefix' | 'connection' | 'none' | 'unknown';

/** How often all streams are polled, and all configurations and consumers. */
export interface PollPeriods {
  readonly streams: DurationMs;
  readonly consumers: DurationMs;
  /** Neither is polled at present, because a stream that stores the replies has no room for them. */
  readonly isPaused?: true;
}

/** Those of a cluster that is well within the budget. */
export const shortestPeriods: PollPeriods = { streams: 5000, consumers: 15_000 };

export type RequestKind =
  | 'liveness'
  | 'statsz'
  | 'summary'
  | 'placement'
  | 'configuration'
  | 'account'
  /** A large account with its consumers, from one server after the other. */
  | 'consumers'
  | 'health'
  | 'raft'
  | 'routes'
  | 'gateways'
  | 'leafs';

/** One poll: a request to all servers and their responses. */
export interface PollRound {
  /** Unique for the lifetime of the engine. */
  readonly id: number;
  readonly request: RequestKind;
  readonly startedAt: LocalMs;
  readonly endedAt: LocalMs;
  readonly answered: readonly ServerName[];
  /** From the request to each server's response. */
  readonly responseTimes: ReadonlyMap<ServerName, DurationMs>;
  readonly undecodable: readonly Undecodable[];
  /** The connection was not live throughout, so a missing response says nothing about a server. */
  readonly interrupted: boolean;
}

/** A reply or event that could not be decoded. */
export interface Undecodable {
  /** Subject family, for example `JSZ`. */
  readonly what: string;
  /** Path and reason, for example `data.streams[3].state.last_seq: not a number`. Never the payload. */
  readonly reason: string;
  readonly server: ServerName | null;
}

export type Advisory =
  | {
      readonly kind: 'metaLeaderElected';
      readonly id: string;
      readonly time: ServerMs | null;
      /** The advisory names the peer id, not the server. */
      readonly leader: PeerId;
    }
  | ({ readonly kind: 'leaderElected'; readonly leader: ServerName } & AssetAdvisory)
  | ({ readonly kind: 'quorumLost' } & AssetAdvisory)
  | {
      readonly kind: 'serverRemoved';
      readonly id: string;
      readonly time: ServerMs | null;
      readonly server: ServerName | null;
    }
  | ({ readonly kind: 'assetChanged'; readonly action: 'created' | 'updated' | 'deleted' } & AssetAdvisory)
  | ({
      readonly kind: 'assetEvent';
      readonly event: AssetEvent;
      /** The server's text. */
      readonly why: string | null;
    } & AssetAdvisory)
  | {
      /**
       * The disk is full: the server has disabled JetStream until it restarts.
       * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L619
       */
      readonly kind: 'outOfStorage';
      readonly id: string;
      readonly time: ServerMs | null;
      readonly server: ServerName;
      readonly run: ServerId;
    }
  | {
      /**
       * The server's JetStream API queue overflowed, and it dropped the requests.
       * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L881
       */
      readonly kind: 'apiLimitReached';
      readonly id: string;
      readonly time: ServerMs | null;
      readonly server: ServerName;
      readonly dropped: number;
    }
  | {
      /** A meta group peer has temporarily lowered its quorum. */
      readonly kind: 'metaRescue';
      readonly id: string;
      readonly time: ServerMs | null;
      readonly server: ServerName;
      readonly votes: { readonly before: number; readonly now: number };
    }
  | { readonly kind: 'other'; readonly id: string; readonly time: ServerMs | null; readonly type: string };

/** Stream and consumer events that polls do not show. */
export type AssetEvent =
  | 'batchAbandoned'
  | 'backupBegun'
  | 'backupEnded'
  | 'backupFailed'
  | 'restoreBegun'
  | 'restoreEnded'
  | 'consumerPaused'
  | 'consumerResumed'
  | 'clientPinned'
  | 'clientUnpinned'
  | 'maxDeliveries'
  | 'messageNaked'
  | 'messageTerminated';

interface AssetAdvisory {
  readonly id: string;
  readonly time: ServerMs | null;
  /** Omitted for the unnamed domain, as servers do. */
  readonly domain?: DomainName;
  readonly account: AccountId | null;
  readonly stream: StreamName;
  readonly consumer: ConsumerName | null;
}

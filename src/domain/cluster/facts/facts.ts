import {
  domainName,
  type AccountId,
  type DomainName,
  type ServerName,
  type StreamKey,
  type StreamName,
} from '#domain/base/ids.ts';
import { localMs, type LocalMs, type ServerMs } from '#domain/base/time.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import {
  shortestPeriods,
  type AccountAccess,
  type Advisory,
  type ConnectionState,
  type Departure,
  type PollPeriods,
  type PollRound,
  type RequestKind,
} from '#domain/replies/observation.ts';
import type { MetaFacts } from '#domain/replies/raft.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import type { HealthzReply } from '#domain/replies/servers.ts';
import type { ServerLoad } from '#domain/replies/statsz.ts';
import type { ApiFacts } from './api-facts.ts';
import { noLinks, type LinkReports } from './link-reports.ts';
import type { AccountListing } from './listing.ts';
import type { StreamLookups } from './lookups.ts';
import { noRaftReports, type RaftReports } from './raft-reports.ts';
import type { Stamp } from './stamp.ts';

/**
 * All observations, folded so that order and repetition do not matter: every field is a maximum or the newest few
 * values. Immutable; unchanged parts keep their identity.
 */
export interface ClusterFacts {
  readonly link: {
    readonly state: ConnectionState;
    readonly at: LocalMs;
    /** When the connection was last down. Anything received earlier came over another connection. */
    readonly downAt: LocalMs;
  };
  readonly servers: ReadonlyMap<ServerName, ServerFacts>;
  /** The latest polls for each request, newest first. */
  readonly rounds: ReadonlyMap<RequestKind, readonly PollRound[]>;
  readonly accounts: ReadonlyMap<AccountId, AccountFacts>;
  readonly periods: { readonly at: LocalMs; readonly value: PollPeriods };
  /** A server's silence may then be only that of its monitoring port. */
  readonly isOverPorts: boolean;
  /** The servers' reports are those that a tenant gets of its own account. */
  readonly isOfOneAccount?: true;
  /** Set if the streams are read from one account's API, and not from the servers. */
  readonly api: ApiFacts | null;
  /** The servers' reports on their connections to each other. */
  readonly links: LinkReports;
  /** The servers' reports on the Raft groups that were polled. */
  readonly raft: RaftReports;
  /** The latest advisories, newest first, without duplicates. */
  readonly advisories: readonly AdvisoryFact[];
  /** The latest alarm of each kind from or about each server. */
  readonly alarms: Alarms;
  /** Streams named by a `STREAM.DELETED` advisory. */
  readonly deletions: ReadonlyMap<StreamKey, StreamDeletion>;
}

interface StreamDeletion {
  /** When the advisory arrived. */
  readonly at: LocalMs;
  /** When it was sent, by its server's clock. */
  readonly time: ServerMs | null;
}

export interface ServerFacts {
  readonly name: ServerName;
  /** `null` until the server has sent its own details; a poll records only the names of responders. */
  readonly info: ServerInfo | null;
  readonly infoStamp: Stamp | null;
  /** When the latest reply or broadcast arrived. A departure does not count. */
  readonly receivedAt: LocalMs | null;
  /** The start of the latest poll that it responded to. */
  readonly answeredAt: LocalMs | null;
  readonly departure: { readonly at: LocalMs; readonly how: Departure; readonly stamp: Stamp } | null;
  /** The latest two, newest first: a rate needs two. */
  readonly statsz: readonly RunReport[];
  readonly totals: { readonly stamp: Stamp; readonly value: JszTotals } | null;
  /** The reply of the totals, if it says that JetStream is disabled. A tenant has this without them. */
  readonly disabled: Stamp | null;
  /** Its self-reported health. */
  readonly health: { readonly stamp: Stamp; readonly value: HealthzReply } | null;
  /**
   * The latest view of the meta group, from JSZ or STATSZ. `value` is `null` if JetStream is disabled or not clustered.
   */
  readonly meta: { readonly stamp: Stamp; readonly value: MetaFacts | null } | null;
  /** The same from JSZ only, which has more fields than STATSZ. */
  readonly jszMeta: { readonly stamp: Stamp; readonly value: MetaFacts | null } | null;
  /** Its last view as the meta leader. Only a leader knows the peers, and it forgets them when it steps down. */
  readonly ledMeta: ServerFacts['meta'];
  /** The server's JetStream accounts with their names, whether or not their streams were polled. */
  readonly listed: { readonly stamp: Stamp; readonly accounts: ReadonlyMap<AccountId, string> } | null;
  /** The latest two full placement replies, newest first. An account that they omit has no replica here. */
  readonly full: readonly { readonly stamp: Stamp }[];
  readonly accounts: ReadonlyMap<AccountId, AccountListing>;
}

/** What is kept of a STATSZ. */
export interface RunReport {
  readonly stamp: Stamp;
  readonly started: ServerMs;
  /** `null` in a tenant's facts. */
  readonly load: ServerLoad | null;
}

export interface AccountFacts {
  readonly access: { readonly at: LocalMs; readonly value: AccountAccess } | null;
  readonly names: {
    readonly at: LocalMs;
    readonly value: ReadonlySet<StreamName>;
    /** `null` if not reported. */
    readonly domain: DomainName | null;
  } | null;
  /** Streams that the servers do not run, with the reason. */
  readonly offline: { readonly at: LocalMs; readonly value: ReadonlyMap<StreamName, string> } | null;
  /** Its consumers are left out of its polls. */
  readonly oversize?: { readonly at: LocalMs; readonly value: boolean };
  readonly lookups?: ReadonlyMap<StreamKey, StreamLookups>;
}

export interface AdvisoryFact {
  readonly at: LocalMs;
  readonly advisory: Advisory;
}

export type AlarmKind = 'outOfStorage' | 'apiLimitReached';
export type Alarms = {
  readonly [Kind in AlarmKind]: ReadonlyMap<
    ServerName,
    { readonly at: LocalMs; readonly advisory: Extract<Advisory, { readonly kind: Kind }> }
  >;
};

const never = localMs(Number.NEGATIVE_INFINITY);

export function emptyFacts(): ClusterFacts {
  return {
    link: { state: 'connecting', at: never, downAt: never },
    servers: new Map(),
    rounds: new Map(),
    accounts: new Map(),
    periods: { at: never, value: shortestPeriods },
    isOverPorts: false,
    api: null,
    links: noLinks,
    raft: noRaftReports,
    advisories: [],
    alarms: { outOfStorage: new Map(), apiLimitReached: new Map() },
    deletions: new Map(),
  };
}

export function emptyServer(name: ServerName): ServerFacts {
  return {
    name,
    info: null,
    infoStamp: null,
    receivedAt: null,
    answeredAt: null,
    departure: null,
    statsz: [],
    totals: null,
    disabled: null,
    health: null,
    meta: null,
    jszMeta: null,
    ledMeta: null,
    listed: null,
    full: [],
    accounts: new Map(),
  };
}

/** When a server was last seen, by the browser's clock. */
export function lastSeenAt(server: ServerFacts): LocalMs | null {
  const { receivedAt, answeredAt } = server;
  if (receivedAt === null || answeredAt === null) return receivedAt ?? answeredAt;
  return receivedAt > answeredAt ? receivedAt : answeredAt;
}

/** When a server started, by the browser's clock. */
export function upSinceOf({ stamp, started }: RunReport): LocalMs {
  return localMs(stamp.at - (stamp.time - started));
}

export function domainOf(server: ServerFacts): DomainName {
  return server.info?.domain ?? domainName('');
}

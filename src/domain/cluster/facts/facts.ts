import {
  domainName,
  type AccountId,
  type DomainName,
  type ServerName,
  type StreamKey,
  type StreamName,
} from '../../base/ids';
import { localMs, type LocalMs, type ServerMs } from '../../base/time';
import type { JszTotals } from '../../replies/jsz';
import type {
  AccountAccess,
  Advisory,
  ConnectionState,
  Departure,
  PollRound,
  RequestKind,
} from '../../replies/observation';
import type { MetaFacts } from '../../replies/raft';
import type { ServerInfo } from '../../replies/server';
import type { HealthzReply } from '../../replies/servers';
import type { StatszReply } from '../../replies/statsz';
import { noLinks, type LinkReports } from './link-reports';
import type { AccountListing } from './listing';
import { noRaftReports, type RaftReports } from './raft-reports';
import type { Stamp } from './stamp';

/**
 * What all observations say, folded so that neither order nor repetition matters: every field is a maximum or the
 * newest few of what came in. Immutable; parts that did not change keep their identity.
 */
export interface ClusterFacts {
  readonly link: {
    readonly state: ConnectionState;
    readonly at: LocalMs;
    /** When there was no connection for the last time: what was heard before came over another one. */
    readonly downAt: LocalMs;
  };
  readonly servers: ReadonlyMap<ServerName, ServerFacts>;
  /** The newest rounds of each request, newest first. */
  readonly rounds: ReadonlyMap<RequestKind, readonly PollRound[]>;
  readonly accounts: ReadonlyMap<AccountId, AccountFacts>;
  /** What servers say of their connections with each other. */
  readonly links: LinkReports;
  /** What servers say of the Raft groups that were asked about. */
  readonly raft: RaftReports;
  /** The newest advisories, newest first, each once. */
  readonly advisories: readonly AdvisoryFact[];
  /** The newest alarm of each kind that a server has sent, or others of it. */
  readonly alarms: Alarms;
  /** Streams a `STREAM.DELETED` advisory named. */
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
  /** `null` until the server itself spoke; a round only names who answered. */
  readonly info: ServerInfo | null;
  readonly infoStamp: Stamp | null;
  /** Latest reply or broadcast received. A departure does not count. */
  readonly receivedAt: LocalMs | null;
  /** Start of the latest round that it answered. */
  readonly answeredAt: LocalMs | null;
  readonly departure: { readonly at: LocalMs; readonly how: Departure; readonly stamp: Stamp } | null;
  /** The newest two, newest first: two are needed for a rate. */
  readonly statsz: readonly { readonly stamp: Stamp; readonly reply: StatszReply }[];
  readonly totals: { readonly stamp: Stamp; readonly value: JszTotals } | null;
  /** What it says of its own health. */
  readonly health: { readonly stamp: Stamp; readonly value: HealthzReply } | null;
  /** Newest view of the meta group, from JSZ or STATSZ. `value` is `null` where JetStream is off or not clustered. */
  readonly meta: { readonly stamp: Stamp; readonly value: MetaFacts | null } | null;
  /** The same from JSZ only, which has more fields than STATSZ. */
  readonly jszMeta: { readonly stamp: Stamp; readonly value: MetaFacts | null } | null;
  /** The accounts that have JetStream there with their names, whether or not their streams were asked for. */
  readonly listed: { readonly stamp: Stamp; readonly accounts: ReadonlyMap<AccountId, string> } | null;
  /** The newest two full placement replies, newest first: an account they do not name has no copy here. */
  readonly full: readonly { readonly stamp: Stamp }[];
  readonly accounts: ReadonlyMap<AccountId, AccountListing>;
}

export interface AccountFacts {
  readonly access: { readonly at: LocalMs; readonly value: AccountAccess } | null;
  readonly names: {
    readonly at: LocalMs;
    readonly value: ReadonlySet<StreamName>;
    /** `null`: not told. */
    readonly domain: DomainName | null;
  } | null;
  /** Streams that are not run, with the reason. */
  readonly offline: { readonly at: LocalMs; readonly value: ReadonlyMap<StreamName, string> } | null;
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
    health: null,
    meta: null,
    jszMeta: null,
    listed: null,
    full: [],
    accounts: new Map(),
  };
}

/** Latest sign of life of a server, by the clock of this browser. */
export function lastSeenAt(server: ServerFacts): LocalMs | null {
  const { receivedAt, answeredAt } = server;
  if (receivedAt === null || answeredAt === null) return receivedAt ?? answeredAt;
  return receivedAt > answeredAt ? receivedAt : answeredAt;
}

export function domainOf(server: ServerFacts): DomainName {
  return server.info?.domain ?? domainName('');
}

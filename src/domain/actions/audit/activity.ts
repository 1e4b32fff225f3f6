import { fingerprint } from '#lib/fingerprint.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { streamOfPart, type ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { EventChannel, EventClient } from '#domain/replies/client-event.ts';
import type { AssetEvent, ConnectionState } from '#domain/replies/observation.ts';
import type { ActionName } from '#domain/actions/commands/action-name.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';

/** One entry in the activity timeline. */
export type ActivityRow = ActivityEvent & ActivityFacts;

export interface ActivityFacts {
  /** Outlasts a restart: see `eventIdOf`. */
  readonly id: string;
  /** The latest occurrence. */
  readonly at: LocalMs;
  /** Number of repetitions: a group without quorum reports it every 20 s. */
  readonly times: number;
  /** The first occurrence. */
  readonly since: LocalMs;
  readonly subject: string;
  /** The page to link to, if the subject has one. */
  readonly place: ClusterPart | null;
  /** Names, numbers or text from the cluster, shown literally. */
  readonly from: string | null;
  readonly to: string | null;
  /** Only for an entry about an account that has no `place` in it. */
  readonly account?: AccountId;
  readonly client?: EventClient;
  /** Who asked the service for it. */
  readonly person?: string;
  /** Omitted if the earlier configuration is unknown. */
  readonly changes?: readonly ChangedField[];
  /** Messages purged or requests dropped, summed over the repetitions. */
  readonly amount?: number;
  /** The digits of the latest message's stream sequence. */
  readonly sequence?: string;
  /** Found by comparing polls, because the account's advisories do not arrive. */
  readonly isPolled?: true;
  /** Routine, although others of its kind are not: an update that changed nothing. */
  readonly isRoutine?: true;
}

/** A field under the servers' name for it. `null`: not set. */
export interface ChangedField {
  readonly field: string;
  readonly from: string | null;
  readonly to: string | null;
}

/** What happened. Only codes; the text is in the message catalogues. */
export type ActivityEvent =
  | { readonly kind: ClusterEventKind }
  | { readonly kind: 'action'; readonly action: ActionName; readonly outcome: Outcome['kind'] }
  /** Conclave was not running from the row's `since` to its `at`. The two are equal if the clock went back. */
  | { readonly kind: 'notRunning' }
  /** Conclave's own connection changed to this state. */
  | { readonly kind: 'link'; readonly state: ConnectionState }
  /** Older entries of this group were dropped for lack of room. */
  | { readonly kind: 'dropped'; readonly group: ActivityGroup }
  /** So many events arrived that Conclave stopped listening to them for {@link floodPause}. */
  | { readonly kind: 'flood'; readonly channel: EventChannel };

/** In ms. */
export const floodPause = 30_000;

export type ClusterEventKind =
  | 'metaElection'
  | 'streamElection'
  | 'consumerElection'
  | 'quorumLost'
  | 'streamUnavailable'
  /** `since` is when it became unavailable, if Conclave watched all the time. */
  | 'streamAvailable'
  /** `from` lists the servers that it left, and `to` those that it joined. */
  | 'streamMoved'
  | 'silence'
  | 'return'
  /** A new process runs under the server's name. `from` and `to` are its versions, if they differ. */
  | 'restart'
  | 'shutdown'
  | 'lameduck'
  | 'serverRemoved'
  | 'outOfStorage'
  | 'apiLimitReached'
  | 'metaRescue'
  | 'loginRefused'
  /** A connection that never tried to sign in, such as a health check. */
  | 'portProbed'
  /** The servers refused the report's own connection without credentials, as they should. */
  | 'anonymousCheck'
  | `${'stream' | 'consumer'}${'Created' | 'Changed' | 'Deleted'}`
  | 'streamPurged'
  | 'messageDeleted'
  /** Of ephemeral consumers, counted per stream. */
  | 'ephemeralCreated'
  | 'ephemeralDeleted'
  | AssetEvent
  | 'evacuationBegun'
  | 'evacuationPaused'
  | 'evacuationGoesOn'
  | 'evacuationStopped'
  | 'evacuationCancelling'
  | 'evacuationCancelled'
  | 'evacuationEnded';

export const activityGroups = [
  'streams',
  'outages',
  'consumers',
  'messages',
  'logins',
  'elections',
  'servers',
  'own',
] as const;

/** What an entry is about. `own`: Conclave itself and its actions. */
export type ActivityGroup = (typeof activityGroups)[number];

/** Entries listed of each group, and of routine ones. However many arrive of one, they displace none of another. */
export const maxEntries = 500;

const groups: Readonly<Record<ActivityRow['kind'], ActivityGroup>> = {
  streamCreated: 'streams',
  streamChanged: 'streams',
  streamDeleted: 'streams',
  streamPurged: 'streams',
  streamMoved: 'streams',
  streamUnavailable: 'outages',
  streamAvailable: 'outages',
  backupBegun: 'streams',
  backupEnded: 'streams',
  backupFailed: 'streams',
  restoreBegun: 'streams',
  restoreEnded: 'streams',
  consumerCreated: 'consumers',
  consumerChanged: 'consumers',
  consumerDeleted: 'consumers',
  ephemeralCreated: 'consumers',
  ephemeralDeleted: 'consumers',
  consumerPaused: 'consumers',
  consumerResumed: 'consumers',
  clientPinned: 'consumers',
  clientUnpinned: 'consumers',
  maxDeliveries: 'messages',
  messageTerminated: 'messages',
  messageNaked: 'messages',
  messageDeleted: 'messages',
  batchAbandoned: 'messages',
  loginRefused: 'logins',
  portProbed: 'logins',
  anonymousCheck: 'own',
  streamElection: 'elections',
  consumerElection: 'elections',
  quorumLost: 'elections',
  metaElection: 'servers',
  silence: 'servers',
  return: 'servers',
  restart: 'servers',
  shutdown: 'servers',
  lameduck: 'servers',
  serverRemoved: 'servers',
  outOfStorage: 'servers',
  apiLimitReached: 'servers',
  metaRescue: 'servers',
  evacuationBegun: 'own',
  evacuationPaused: 'own',
  evacuationGoesOn: 'own',
  evacuationStopped: 'own',
  evacuationCancelling: 'own',
  evacuationCancelled: 'own',
  evacuationEnded: 'own',
  action: 'own',
  notRunning: 'own',
  link: 'own',
  flood: 'own',
  dropped: 'own',
};

export function groupOf({ kind }: Pick<ActivityEvent, 'kind'>): ActivityGroup {
  // A file of a later version may hold kinds that this one does not know.
  return Object.hasOwn(groups, kind) ? groups[kind] : 'own';
}

const routineKinds: readonly ActivityRow['kind'][] = [
  'portProbed',
  'anonymousCheck',
  'consumerElection',
  'ephemeralCreated',
  'ephemeralDeleted',
  'clientPinned',
  'clientUnpinned',
  'messageNaked',
];

/** Happens all the time in a healthy cluster, so it is counted rather than listed. */
export function isRoutine(row: ActivityRow): boolean {
  return row.isRoutine === true || routineKinds.includes(row.kind);
}

/** The entries that compete for room. */
export type ActivityShelf = ActivityGroup | 'routine';

export function shelfOf(row: ActivityRow): ActivityShelf {
  return isRoutine(row) ? 'routine' : groupOf(row);
}

/** Made from the entry alone, so that it needs no storing and tells a tenant nothing of the entries in between. */
export function eventIdOf(
  { since, kind, subject, place }: Pick<ActivityRow, 'since' | 'kind' | 'subject' | 'place'>,
  taken: ReadonlyMap<string, unknown>,
): string {
  const plain = `${Math.trunc(since)}-${fingerprint(`${kind} ${subject} ${streamOfPart(place) ?? ''}`)}`;
  let id = plain;
  for (let twin = 2; taken.has(id); twin += 1) id = `${plain}-${twin}`;
  return id;
}

/** Between the names in the `from` and `to` of a move. */
export const betweenServers = ', ';

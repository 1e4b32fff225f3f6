import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { Result } from '#lib/result.ts';
import type { Count } from '#domain/base/count.ts';
import type { FinishedFile } from '#domain/base/files.ts';
import type {
  AccountId,
  ClusterName,
  ConsumerKey,
  DomainName,
  PeerId,
  ServerName,
  StreamKey,
  StreamName,
} from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ServerAssessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConnectionFacts } from '#domain/replies/servers.ts';
import type { AssetCommand, AssetEffect } from './asset-commands.ts';
import type { RefusalReason } from './refusal.ts';

/**
 * An action's parameters, as data. Every kind goes through the same pipeline: permit, plan, confirm, pre-flight check,
 * send once, verify.
 */
export type Command =
  | {
      readonly kind: 'metaStepDown';
      readonly domain: DomainName;
      readonly preferred: ServerName | null;
      /** Where the new leader should be, as an alternative to one preferred server. */
      readonly within?: LeaderPlacement;
    }
  | { readonly kind: 'streamStepDown'; readonly stream: StreamKey; readonly preferred: ServerName | null }
  | { readonly kind: 'consumerStepDown'; readonly consumer: ConsumerKey; readonly preferred: ServerName | null }
  /** Removes an unresponsive replica from its group; the meta leader places a replacement. */
  | { readonly kind: 'streamPeerRemove'; readonly stream: StreamKey; readonly server: ServerName }
  /** Moves a live replica: replicates first, then removes. `tag`: only to a server with this tag. */
  | { readonly kind: 'streamMove'; readonly stream: StreamKey; readonly from: ServerName; readonly tag?: string }
  | { readonly kind: 'streamCancelMove'; readonly stream: StreamKey }
  /** Permanently deletes a stream with its messages and consumers, even if all its servers are down. */
  | { readonly kind: 'streamDelete'; readonly stream: StreamKey }
  /** Changes the replica count. */
  | { readonly kind: 'streamScale'; readonly stream: StreamKey; readonly replicas: number }
  /** Asks one client to reconnect to another server. */
  | { readonly kind: 'clientNudge'; readonly server: ServerName; readonly cid: number }
  /** Closes one client's connection. */
  | { readonly kind: 'clientClose'; readonly server: ServerName; readonly cid: number }
  /** Reloads a server's configuration. */
  | { readonly kind: 'serverReload'; readonly server: ServerName }
  /** Lowers the quorum of a meta group that has lost it to the number of responding peers. */
  | { readonly kind: 'metaRescue'; readonly domain: DomainName; readonly checks: readonly RescueCheck[] }
  /** Permanently removes a dead server from the meta group. */
  | {
      readonly kind: 'serverRemove';
      readonly domain: DomainName;
      readonly target: PeerTarget;
      readonly givenUp: AcceptedLoss;
    }
  /** Moves all replicas off a live server at once (2.15). */
  | { readonly kind: 'serverEvacuate'; readonly domain: DomainName; readonly server: ServerName }
  | AssetCommand;

/** What the operator must confirm before a rescue. */
export const rescueChecks = ['off', 'stayOff', 'noneElsewhere'] as const;
export type RescueCheck = (typeof rescueChecks)[number];

/** A meta group peer: by server name, or by id if the name is unknown. */
export type PeerTarget =
  | { readonly kind: 'server'; readonly name: ServerName }
  | { readonly kind: 'peer'; readonly id: PeerId };

/** A subset of the servers, by cluster or by tag. */
export type LeaderPlacement =
  | { readonly kind: 'cluster'; readonly name: ClusterName }
  | { readonly kind: 'tag'; readonly tag: string };

/** The data loss that the operator has confirmed. The plan is refused unless this matches the actual loss. */
export interface AcceptedLoss {
  /** The number of streams with a replica on the server and none on a responding one. */
  readonly streams: number;
  /** Accounts of which it is not known what streams they have, and {@link unloadedAccountsMarker}. */
  readonly accounts: readonly string[];
}

/** Stands in for accounts that no responding server has loaded, whose names are therefore unknown. */
export const unloadedAccountsMarker = '*';

export type CommandKind = Command['kind'];

/** Whether the model allows an action. Pure; evaluated again just before sending. */
export type Permit = { readonly kind: 'allowed' } | { readonly kind: 'refused'; readonly reason: RefusalReason };

export interface LeaderChange {
  readonly kind: 'leaderChanges';
  /** The peers that are fit to take over. */
  readonly candidates: readonly ServerName[];
  /** The successor that Conclave names, to keep an unfit peer from winning. */
  readonly chosen?: ServerName;
  /** The unfit peers that may win, because no successor can be named. */
  readonly mayElect?: readonly UnfitPeer[];
  /** For a meta group: the clusters and tags that can be requested, because some but not all candidates have them. */
  readonly places?: readonly LeaderPlacement[];
}

export interface UnfitPeer {
  readonly server: ServerName;
  /** `stopping`: its server holds the grant to stop. `cutOff`: its server lacks a route to another. */
  readonly why: 'damaged' | 'stopping' | 'catchingUp' | 'cutOff' | 'behind';
}

/** What the action will change, in numbers. */
export type Effect =
  | LeaderChange
  | {
      readonly kind: 'copyGoes';
      readonly from: ServerName;
      readonly leads: boolean;
      /** Servers that could take the replica, likeliest first; the meta leader chooses. */
      readonly candidates: readonly ServerName[];
      /** For a move: the tags that can be requested. Servers do not accept a target server name. */
      readonly tags?: readonly TagChoice[] | 'versionTooOld';
      /** The amount of data to replicate. */
      readonly messages: Count | null;
      readonly bytes: Count | null;
      readonly left: readonly ServerName[];
    }
  | { readonly kind: 'changeEnds'; readonly status: string | null }
  | {
      readonly kind: 'streamGoes';
      /** From the stream's last report; `null` if unknown. */
      readonly messages: Count | null;
      readonly bytes: Count | null;
      readonly consumers: number | null;
      /** There may be more consumers: an R1 consumer is counted only by the replica that hosts it. */
      readonly moreConsumers?: true;
      /** No responding server reports the stream, so its totals are stale or unknown. */
      readonly unseen: boolean;
    }
  | {
      readonly kind: 'quorumLowers';
      /** The deployment name, which the operator must type. */
      readonly cluster: string;
      readonly survivors: readonly ServerName[];
      readonly missing: readonly ServerName[];
      readonly before: GroupSize;
      /** The quorum afterwards, for five minutes. */
      readonly need: number;
      /** How long there has been no leader (ms); `null` if unknown. */
      readonly leaderless: DurationMs | null;
    }
  | { readonly kind: 'clientGoes'; readonly server: ServerName; readonly client: ConnectionFacts | null }
  /** `digest`: of the currently loaded configuration; `null` before 2.11. */
  | { readonly kind: 'configReloads'; readonly server: ServerName; readonly digest: string | null }
  /** Every replica moves to another server. */
  | { readonly kind: 'serverEmpties'; readonly server: ServerName; readonly streams: number }
  | {
      readonly kind: 'replicasChange';
      readonly from: number;
      readonly to: number;
      /** Group size and quorum, before and after. */
      readonly before: GroupSize;
      readonly after: GroupSize;
      readonly present: readonly ServerName[];
      /** Servers that could take a new replica, likeliest first; the meta leader chooses. Empty when scaling down. */
      readonly candidates: readonly ServerName[];
      /** The amount of data for each new replica. */
      readonly messages: Count | null;
      readonly bytes: Count | null;
    }
  | {
      readonly kind: 'serverGoes';
      readonly target: PeerTarget;
      /**
       * Streams with a replica on the server, or at an unknown location, and none on a responding server. They are
       * recreated empty.
       */
      readonly lost: readonly LostStream[];
      /** Streams that lose one of several replicas, which is rebuilt on a suitable server. */
      readonly rebuilt: number;
      /** Those of them without a suitable server, which stay under-replicated. */
      readonly short: number;
      /** Accounts of which it is not known what streams they have, and {@link unloadedAccountsMarker}. */
      readonly unknownAccounts: readonly string[];
      /** Group size and quorum, before and after. */
      readonly before: GroupSize;
      readonly after: GroupSize;
    }
  | AssetEffect;

/** A tag, and the candidate servers that have it. */
export interface TagChoice {
  readonly tag: string;
  readonly servers: readonly ServerName[];
}

export interface LostStream {
  readonly account: string;
  readonly name: StreamName;
  /** The stream's location is unknown, so it may be on this server. */
  readonly unplaced?: true;
}

export interface GroupSize {
  readonly of: number;
  readonly need: number;
}

/** The state that a plan depends on. The action is aborted if it changes. */
export interface PlanBasis {
  readonly leader: ServerName | null;
  /** Sorted. */
  readonly members: readonly ServerName[];
  /** The pre-flight result as text; for an update, the previous configuration. */
  readonly asked?: string;
  /** A fingerprint of the durable consumers whose position the change can lose. */
  readonly atRisk?: string;
}

/** What will happen, with the model state it was computed from. */
export interface Plan {
  readonly command: Command;
  readonly permit: Permit;
  readonly basis: PlanBasis;
  readonly effect: Effect;
  /** Absent if the change removes no stored message. Otherwise it is confirmed as a purge is, and needs that right. */
  readonly removes?: Removal | undefined;
  /** The stream that it is for, as it was then. A purge stops at its last sequence. */
  readonly seen?: StreamIdentity | undefined;
  /** The consumers whose position the change can lose, other than those that it deletes or resets on purpose. */
  readonly losesPositions?: readonly ConsumerKey[];
  /** The request to send; `null` if it cannot be built. */
  readonly request: ChangeRequest | null;
  /** The equivalent `nats` command. */
  readonly cli: string;
  /** The command for CLI versions before 0.5.0, if it differs. */
  readonly olderCli?: string;
  readonly madeAt: LocalMs;
  /** Its checks rest on what the leader says of the other replicas, and on no server's free space. */
  readonly isByLeader?: true;
  /** The server that holds the grant to stop, if the plan is refused because of that. */
  readonly granted?: NonNullable<ServerAssessment['granted']> & { readonly server: ServerName };
  /** A crash during the change could lose the stream, so it is backed up first. That needs the right to back up. */
  readonly backsUp?: true;
  /** The change is made safe by Limits retention meanwhile. Its request is then one of several, and must not be sent alone. */
  readonly detour?: true;
  /** Set if the audit stream is required, and is not expected to store the entry. */
  readonly auditOutage?: AuditOutage;
}

/** `notFound`: no known stream has the audit subject. `rejecting`: the latest entry was not stored. */
export type AuditOutage = 'down' | 'notFound' | 'rejecting';

/** All that the engine takes from a plan that a page returns: what to do, and the state that was confirmed. */
export interface ConfirmedPlan extends Pick<Plan, 'command' | 'basis' | 'removes' | 'seen' | 'backsUp'> {
  /** An administrator wants it sent even if a required audit stream does not store its entry. */
  readonly emergency?: true;
}

export interface ChangeRequest {
  /** Tokens, each validated when the subject is built. */
  readonly subject: readonly string[];
  readonly body: string;
  /** The account whose connection to use. Default: the signed-in user's connection. */
  readonly over?: AccountId;
}

/** Whether a change removes nothing that came after its plan, or was confirmed with all that will come. */
export function isBoundedRemoval(command: Command): boolean {
  return command.kind === 'streamDelete' || (command.kind === 'streamPurge' && command.keep === null);
}

/** The result of verification. An accepted request alone is not an outcome. */
export type Outcome =
  | ({ readonly kind: 'verified'; readonly result: VerifiedResult; readonly tookMs: number } & Rescued)
  | ({
      readonly kind: 'notVerified';
      readonly reason: NotVerifiedReason;
      /** The fields that differ from the request, by wire name. */
      readonly fields?: readonly string[];
      /** Taken before the change. Only in the response to the page that asked, and in no record. */
      readonly backup?: OfferedBackup;
    } & Rescued)
  | ({ readonly kind: 'failed'; readonly code: number | null; readonly description: string } & Rescued)
  | { readonly kind: 'aborted'; readonly reason: 'planChanged' | RefusalReason };

export interface OfferedBackup {
  readonly name: string;
  readonly content: FinishedFile;
}

interface Rescued {
  /** Only for a rescue, which each peer decides on separately: their responses. */
  readonly rescue?: readonly RescueAnswer[];
}

interface RescueAnswer {
  readonly server: ServerName;
  /** The server's reason for rejecting it; `null` if it lowered its quorum. */
  readonly refused: string | null;
}

/** What verification must find after the request. */
export type VerifiedResult =
  | { readonly kind: 'leads'; readonly leader: ServerName }
  /** All configured replicas exist and are in sync, and the removed one is gone. */
  | { readonly kind: 'copies'; readonly members: readonly ServerName[] }
  | { readonly kind: 'settled' }
  /** Of an operation that is no action: the server, or Conclave's own store, has confirmed it. */
  | { readonly kind: 'done' }
  /** The account has no such stream. */
  | { readonly kind: 'deleted' }
  | { readonly kind: 'clientGone'; readonly cid: number }
  /** Whether the configuration changed; `null` if this version does not report it. */
  | { readonly kind: 'reloaded'; readonly changed: boolean | null }
  /** The server reports no more replicas. */
  | { readonly kind: 'emptied'; readonly server: ServerName }
  /** The meta leader no longer lists the server. */
  | { readonly kind: 'removed'; readonly of: number }
  /** The asset exists, and every field is reported as requested. */
  | { readonly kind: 'configured' }
  /** Like `configured`, and the stream has the backup's contents. */
  | { readonly kind: 'restored'; readonly messages: Count }
  /** The messages are purged; `left` remain in the stream. */
  | { readonly kind: 'purged'; readonly left: Count }
  | { readonly kind: 'messageGone' }
  /** The consumer is gone or (`isBack`) has since been recreated under the same name. */
  | { readonly kind: 'consumerDeleted'; readonly isBack: boolean }
  /** `until` is `null` after resuming. */
  | { readonly kind: 'paused'; readonly until: ServerMs | null }
  /** The delivery count has restarted. */
  | { readonly kind: 'reset'; readonly next: Count }
  /** The group is pinned to another client, or to none (`null`). */
  | { readonly kind: 'unpinned'; readonly client: string | null };

export type NotVerifiedReason =
  | 'timeout'
  | 'connectionLost'
  | 'leaderless'
  | 'otherLeader'
  /** The servers have elected a damaged replica, or kept one in place of an intact one. */
  | 'damagedChosen'
  /** The new replica is on a server without the requested tag. */
  | 'elsewhere'
  /** The client was asked to reconnect elsewhere but has not. */
  | 'stillConnected'
  /** Still in progress: replication can take any amount of time. */
  | 'running'
  /** Cancelled while running. */
  | 'calledOff'
  /** Up to 2.10, a removal can return an error and still take effect. */
  | 'refusedYetChanged'
  /** The requested change was made, but something else changed too. */
  | 'otherChange'
  /** The asset exists but differs from the request: older servers silently drop unknown fields. */
  | 'fieldsDropped'
  /** After a change of peers, a replica lacks messages or a consumer has lost its position. */
  | 'dataMissing'
  /** After a change of peers, a replica or a consumer could not be compared with what the stream was. */
  | 'dataUnread'
  /** The stream still has the temporary settings of a detour. */
  | 'settingsLeft'
  /** A restored stream contains less than its backup. */
  | 'holdsLess';

/** The account that a tenant acts in. */
export interface ActingTenant {
  readonly account: AccountId;
  /** Of that account alone. `null` until anything is known about the cluster. */
  readonly model: () => ClusterModel | null;
  /** Counts one action of a run against the account's rate limit, and returns whether it may start. */
  readonly admit?: () => boolean;
}

/** Who asks. Without the service, there is neither a person nor a tenant. */
export interface Asker {
  readonly person?: string;
  readonly tenant?: ActingTenant;
  /** Set for a step of this run, which nobody watches. */
  readonly run?: Holder;
}

/** The only way to change the cluster. Implemented in `commands/` and absent from read-only builds. */
export interface CommandPort {
  plan(command: Command, asker?: Asker): Promise<Plan>;
  run(plan: ConfirmedPlan, signal: AbortSignal, asker?: Asker): Promise<Result<Outcome, RefusalReason>>;
}

/** Tells a run from the others that have streams to themselves. */
export interface Holder {
  readonly holds: () => readonly StreamKey[];
}

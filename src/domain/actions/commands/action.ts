import type { AccountId, DomainName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Fault } from '#domain/base/server-faults.ts';
import type { Feature } from '#domain/base/server-features.ts';
import { allHave, anyHas, versionsIn } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { ConsumerInterest, StoredMessages } from '#domain/config/removal/stored-messages.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import type { AccessLevel } from '#domain/session/access/levels.ts';
import type { Command, Effect, NotVerifiedReason, Plan, VerifiedResult } from './command.ts';
import type { Preflight, PreflightResult } from './preflight.ts';
import type { RefusalReason } from './refusal.ts';

/** The session state that a permit depends on, besides the model. */
export interface PermitContext {
  readonly readOnly: boolean;
  /** Default: `system`. */
  readonly level?: AccessLevel | undefined;
  readonly now: LocalMs;
  /** Actions are refused if the data is older. */
  readonly maxAge: DurationMs;
  /** The subject prefix of an account's API in a domain, such as `ORDERS.$JS.API`; `null` if it is unreachable. */
  readonly apiPrefix: (account: AccountId, domain: DomainName) => readonly string[] | null;
  /** What was asked for this command alone; see {@link Action.preflight}. */
  readonly preflight?: PreflightResult;
  /** What was read to count the messages that the command removes. */
  readonly stored?: ReadonlyMap<StreamKey, StoredMessages | null>;
  /** The stream's consumers, if the command can cost them outstanding acks. `null`: they could not be read. */
  readonly listedConsumers?: readonly ConsumerInterest[] | null;
  /** The phase of the run that has the command's stream to itself. */
  readonly run?: 'active' | 'idle' | 'over' | undefined;
  /** The servers that have just received a replica of the command's stream. */
  readonly newHolders?: readonly string[] | undefined;
  /** In the check before sending: the stream as it was confirmed. */
  readonly seen?: StreamIdentity | undefined;
  /** Read for a change of the replica count. */
  readonly accountLimits?: Limits;
}

/** Defines one kind of action: its pre-flight check, plan and verification. Pure. */
export interface Action<C extends Command> {
  /** How a server accepts the request. */
  readonly reply: ReplyKind;
  /** The least access with which it can be checked and sent. Default: an account's. */
  readonly needs?: AccessLevel;
  /** How long to keep reading for the outcome. Default: as long as an election or a change of peers can take. */
  readonly verifyWithin?: DurationMs;
  /** Only one peer change runs at a time, and verifying it may take as long as replication does. */
  readonly changesPeers: boolean | ((effect: Effect) => boolean);
  /** The action does not depend on the leader or the peers, so a change in those does not abort it. */
  readonly isForAnyGroup?: boolean;
  /** The action depends on the peers, but not on which of them leads. */
  readonly isForAnyLeader?: boolean;
  /** Its pre-flight check reads all that it touches, so the account is not read again for it. */
  readonly isByPreflight?: boolean;
  /** What to request before planning, and again to verify. Default: nothing. */
  readonly preflight?: (model: ClusterModel, command: C) => Preflight;
  /** Always returns a plan. A refused one has the reason and whatever else is known. */
  readonly plan: (model: ClusterModel, command: C, context: PermitContext) => Plan;
  /** Verifies the plan against the data read since. */
  readonly verdict: (model: ClusterModel, plan: Plan, command: C, preflight: PreflightResult) => Verification;
}

/** `success`: `{success: true}`. `info`: any JetStream API reply without an error. `server`: the reply of a single server. */
export type ReplyKind = 'success' | 'info' | 'server';

export type Verification =
  | { readonly kind: 'done'; readonly result: VerifiedResult }
  /** `reason`: the outcome if nothing changes by the deadline, or immediately if waiting cannot help. */
  | {
      readonly kind: 'open';
      readonly reason: NotVerifiedReason;
      readonly isSettled?: boolean;
      readonly fields?: readonly string[];
    };

/** Two 5 s poll intervals plus the second poll's deadline (ms). */
export const defaultMaxAge: DurationMs = 11_000;

/** Why no action is allowed at all, or `null`. */
export function commonRefusal(model: ClusterModel, context: PermitContext): RefusalReason | null {
  if (context.readOnly) return 'readOnly';
  if (model.link !== 'live') return 'linkNotLive';
  const liveness = model.rounds.get('liveness');
  return !liveness || isTooOld(liveness.endedAt, context) ? 'dataTooOld' : null;
}

export function isTooOld(at: LocalMs, { now, maxAge }: PermitContext): boolean {
  return now - at > maxAge;
}

/** Whether every responding server has the feature. */
export function allServersSupport(model: ClusterModel, feature: Feature): boolean {
  return allHave(model.servers.values(), feature);
}

/** Whether any server that can hold a replica in the domain has the fault. */
export function anyServerHas(model: ClusterModel, domain: DomainName, fault: Fault): boolean {
  return anyHas(versionsIn(model.servers.values(), domain), fault);
}

/** The body of a step-down. Empty unless a server is preferred: that is the only form that every version accepts. */
export function stepDownBody(preferred: string | null): string {
  return preferred === null ? '' : JSON.stringify({ placement: { preferred } });
}

/**
 * A command for CLI 0.5.0 and later, with its equivalent for older versions. `current` is `null` if there is no newer
 * command.
 */
export function cliWithFallback(current: string | null, older: string): Pick<Plan, 'cli' | 'olderCli'> {
  return current === null ? { cli: older } : { cli: current, olderCli: older };
}

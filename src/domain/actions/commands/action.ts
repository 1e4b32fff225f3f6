import type { AccountId, DomainName } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import { allAtLeast, type Version } from '../../base/version';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import type { Command, Effect, NotVerifiedReason, Plan, VerifiedResult } from './command';
import type { Preflight, PreflightResult } from './preflight';
import type { RefusalReason } from './refusal';

/** What of the session a permit depends on, beside the model. */
export interface PermitContext {
  readonly readOnly: boolean;
  readonly now: LocalMs;
  /** Older data permits nothing. */
  readonly maxAge: DurationMs;
  /** Tokens of the subject under which the API of an account in a domain is reached, such as `ORDERS.$JS.API`. `null`: it is not. */
  readonly apiPrefix: (account: AccountId, domain: DomainName) => readonly string[] | null;
  /** What was asked for this command alone; see {@link Action.preflight}. */
  readonly preflight?: PreflightResult;
}

/** One kind of command: what it needs, does and leads to. Pure. */
export interface Action<C extends Command> {
  /** How a server accepts the request. */
  readonly reply: ReplyKind;
  /** How long to keep reading for the outcome. Default: as long as an election or a change of peers can take. */
  readonly verifyWithin?: DurationMs;
  /** Of a group: one such change at a time, and what is read afterwards may take as long as copying does. */
  readonly changesPeers: boolean | ((effect: Effect) => boolean);
  /** Comes to the same whoever leads and wherever the copies are: a change of these calls nothing off. */
  readonly isForAnyGroup?: boolean;
  /** What has to be asked for it before it is planned, and again to see what came of it. Nothing unless told. */
  readonly preflight?: (model: ClusterModel, command: C) => Preflight;
  /** Always a plan: one that is not permitted says why, and as much of the rest as is known. */
  readonly plan: (model: ClusterModel, command: C, context: PermitContext) => Plan;
  /** Has what was planned come about, by what was read since? */
  readonly verdict: (model: ClusterModel, plan: Plan, command: C, preflight: PreflightResult) => Verification;
}

/** `success`: `{success: true}`. `info`: any JetStream API reply without an error. `server`: the reply of a single server. */
export type ReplyKind = 'success' | 'info' | 'server';

export type Verification =
  | { readonly kind: 'done'; readonly result: VerifiedResult }
  /** `reason`: what is said if it stays so until the deadline, or at once where waiting would change nothing. */
  | {
      readonly kind: 'open';
      readonly reason: NotVerifiedReason;
      readonly isSettled?: boolean;
      readonly fields?: readonly string[];
    };

/** Two polls of 5 s and the deadline of the second (ms). */
export const defaultMaxAge: DurationMs = 11_000;

/** What forbids every change; `null`: nothing does. */
export function commonRefusal(model: ClusterModel, context: PermitContext): RefusalReason | null {
  if (context.readOnly) return 'readOnly';
  if (model.link !== 'live') return 'linkNotLive';
  const liveness = model.rounds.get('liveness');
  return !liveness || isTooOld(liveness.endedAt, context) ? 'dataTooOld' : null;
}

export function isTooOld(at: LocalMs, { now, maxAge }: PermitContext): boolean {
  return now - at > maxAge;
}

/** Is every server that answers at least so new? */
export function allServersSupport(model: ClusterModel, since: Version): boolean {
  return allAtLeast(model.servers.values(), since);
}

/** Body of a step-down: empty, the only form that every version takes, unless a server is preferred. */
export function stepDownBody(preferred: string | null): string {
  return preferred === null ? '' : JSON.stringify({ placement: { preferred } });
}

/** A command in words that the tool has from 0.5.0 on, and what does the same in older ones; `null`: it has none. */
export function cliWithFallback(current: string | null, older: string): Pick<Plan, 'cli' | 'olderCli'> {
  return current === null ? { cli: older } : { cli: current, olderCli: older };
}

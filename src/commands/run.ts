import { accountOf } from '../domain/actions/commands/account-of';
import { defaultMaxAge, type Verification } from '../domain/actions/commands/action';
import type { Command, Outcome, Plan } from '../domain/actions/commands/command';
import { noPreflightResult, type PreflightResult } from '../domain/actions/commands/preflight';
import { isTransientRefusal, type RefusalReason } from '../domain/actions/commands/refusal';
import { withoutPaths } from '../domain/actions/commands/without-paths';
import {
  changesPeers,
  isPlanStillValid,
  planCommand,
  preflightOf,
  replyKindOf,
  verdictOf,
  verifyDeadlineOf,
} from '../domain/actions/rules/actions';
import type { DurationMs } from '../domain/base/time';
import { err, ok, type Result } from '../lib/result';
import { isToken } from '../transport/subject';
import type { TransportError } from '../transport/transport';
import type { Refusal } from '../wire/decoded';
import { changeReplies } from '../wire/ops/change';
import type { PipelineDeps, RereadScope } from './deps';
import { runPreflight } from './preflight';

/** Leaders answer in 2 to 9 ms; one that does not is silent, not slow (ms). */
export const replyDeadline: DurationMs = 5000;
/** Right before sending, liveness may be one round old, and everything else is read anew (ms). */
const freshAge: DurationMs = 4000;
/** A server that misses one round is heard again with the next, 2 s later: until then it is waited for before sending (ms). */
const recheckTimeout: DurationMs = 5000;
/** Between two looks before sending (ms). */
const recheckPause: DurationMs = 500;
/** Between two looks while verifying: short at first, then sparing (ms). */
const firstPause: DurationMs = 40;
const longestPause: DurationMs = 500;

/** What would happen, by what is known now. */
export async function planNow(deps: PipelineDeps, command: Command, maxAge = defaultMaxAge): Promise<Plan> {
  const { isReadOnly, apiPrefix } = deps;
  const preflight = await runCommandPreflight(deps, command);
  const now = deps.clock.now();
  const model = deps.model();
  if (!model) return unknown(command, now);
  const plan = planCommand(model, command, { readOnly: isReadOnly(), now, maxAge, apiPrefix, preflight });
  return withConnection(deps, plan);
}

/** With the connection that its request goes over, and refused where that one cannot send it. */
function withConnection({ senders }: PipelineDeps, plan: Plan): Plan {
  const { request } = plan;
  const over = request && senders.over(accountOf(plan.command), request);
  const sent = over === null ? plan : { ...plan, request: request && { ...request, over } };
  if (sent.permit.kind === 'refused') return sent;
  const reason = sent.request?.subject.every(isToken) === true ? senders.refusal(sent.request) : 'unsendable';
  return reason === null ? sent : { ...sent, permit: { kind: 'refused', reason } };
}

/** Re-reads, compares, waits a little for what one slow round may have made so, sends once, and finds out by reading what came of it, unless it is called off meanwhile. */
export async function runCommand(
  deps: PipelineDeps,
  plan: Plan,
  isCancelled: () => boolean = () => false,
  deliver: Deliver | null = null,
): Promise<Outcome> {
  const scope = rereadScopeOf(plan.command);
  const waitsUntil = deps.clock.now() + recheckTimeout;
  let checked = await check(deps, plan, scope);
  while (
    !checked.ok &&
    checked.error !== 'planChanged' &&
    isTransientRefusal(checked.error) &&
    deps.clock.now() < waitsUntil &&
    !isCancelled()
  ) {
    await pause(deps, recheckPause);
    checked = await check(deps, plan, scope);
  }
  if (isCancelled()) return { kind: 'aborted', reason: 'calledOff' };
  if (!checked.ok) return { kind: 'aborted', reason: checked.error };
  const fresh = checked.value;
  const sentAt = deps.clock.now();
  const refused = await (deliver === null ? send(deps, fresh) : deliver(fresh));
  // A reply may come late, and what takes as long as its data do is looked for when they are there.
  const since = deps.clock.now();
  if (refused === null) return verify(deps, fresh, scope, { sentAt, since }, isCancelled);
  return refused.kind === 'failed' && changesPeers(plan.command, fresh.effect)
    ? verifyAfterError(deps, fresh, scope, refused)
    : refused;
}

/** What was planned, made again of what is read now; or why it is not to be sent. */
async function check(
  deps: PipelineDeps,
  plan: Plan,
  scope: RereadScope,
): Promise<Result<Plan, RefusalReason | 'planChanged'>> {
  const answered = await deps.read(scope);
  const fresh = await planNow(deps, plan.command, freshAge);
  if (fresh.permit.kind === 'refused') return err(fresh.permit.reason);
  if (!isPlanStillValid(plan, fresh)) return err('planChanged');
  const { leader } = fresh.basis;
  return leader !== null && !answered.has(leader) ? err('leaderSilent') : ok(fresh);
}

/** An error is no proof that nothing happened: up to 2.10 a peer is removed although the answer is error 10075. */
async function verifyAfterError(
  deps: PipelineDeps,
  plan: Plan,
  scope: RereadScope,
  refused: Outcome,
): Promise<Outcome> {
  await deps.read(scope);
  const { basis } = await planNow(deps, plan.command);
  const same = basis.members.join('\n') === plan.basis.members.join('\n');
  return same ? refused : { kind: 'notVerified', reason: 'refusedYetChanged' };
}

async function runCommandPreflight(deps: PipelineDeps, command: Command): Promise<PreflightResult> {
  const model = deps.model();
  return model ? runPreflight(deps, preflightOf(model, command)) : noPreflightResult;
}

/** Sends a plan that is more than one request. `null`: accepted, or nothing known of it. Then only reading tells. */
export type Deliver = (plan: Plan) => Promise<Outcome | null>;

/** Sends the one request of a plan. `null`: as above. */
export async function send(deps: PipelineDeps, { command, request }: Plan): Promise<Outcome | null> {
  // A restore without its data would only keep the name from others for a while.
  if (request === null || command.kind === 'streamRestore') return { kind: 'aborted', reason: 'unsendable' };
  const answer = await deps.senders.change(request, replyDeadline);
  if (answer.ok) {
    const reply = changeReplies[replyKindOf(command.kind)].read(answer.value.payload);
    if (reply.ok || reply.error.kind === 'undecodable') return null;
    return failed(reply.error.refusal);
  }
  return outcomeIfUnsent(answer.error);
}

/** The server's refusal. */
export function failed({ errorCode, code, description }: Refusal): Outcome {
  return { kind: 'failed', code: errorCode ?? code, description: withoutPaths(description) };
}

/** `null`: it may have been sent. */
export function outcomeIfUnsent(error: TransportError): Outcome | null {
  switch (error.code) {
    case 'notLive':
    case 'notConnected':
    case 'closed':
      return { kind: 'aborted', reason: 'linkNotLive' };
    case 'noResponders':
    case 'denied':
    case 'requestTooLarge':
      return { kind: 'failed', code: null, description: error.code };
    case 'outcomeUnknown':
    case 'timeout':
    case 'interrupted':
    case 'aborted':
    case 'damaged':
    case 'tooLarge':
      return null;
  }
}

/** Reads until what was planned is seen, or the time is up. */
async function verify(
  deps: PipelineDeps,
  plan: Plan,
  scope: RereadScope,
  { sentAt, since }: { readonly sentAt: number; readonly since: number },
  isCancelled: () => boolean,
): Promise<Outcome> {
  const deadline = verifyDeadlineOf(plan);
  let nextPause = firstPause;
  for (;;) {
    await deps.read(scope);
    const preflight = await runCommandPreflight(deps, plan.command);
    const model = deps.model();
    const tookMs = deps.clock.now() - sentAt;
    const live = model?.link === 'live';
    const verdict = model && live ? verdictOf(model, plan, preflight) : null;
    if (verdict?.kind === 'done') return { kind: 'verified', result: verdict.result, tookMs };
    if (isCancelled()) return { kind: 'notVerified', reason: 'calledOff' };
    if (deps.clock.now() - since >= deadline || verdict?.isSettled === true) return stillOpen(verdict);
    await pause(deps, nextPause);
    nextPause = Math.min(nextPause * 2, longestPause);
  }
}

/** Whatever is stopped meanwhile. */
export function pause({ clock }: PipelineDeps, ms: DurationMs): Promise<void> {
  return new Promise((resolve) => void clock.after(ms, resolve));
}

/** Without a verdict nothing could be read. */
function stillOpen(verdict: Extract<Verification, { kind: 'open' }> | null): Outcome {
  const { reason, fields } = verdict ?? { reason: 'connectionLost' };
  return { kind: 'notVerified', reason, ...(fields === undefined ? {} : { fields }) };
}

/** The account that a command changes, or the meta group if it changes none. */
function rereadScopeOf(command: Command): RereadScope {
  const account = accountOf(command);
  return account === null ? { kind: 'meta' } : { kind: 'account', account };
}

function unknown(command: Command, madeAt: Plan['madeAt']): Plan {
  return {
    command,
    permit: { kind: 'refused', reason: 'linkNotLive' },
    basis: { leader: null, members: [] },
    effect: { kind: 'leaderChanges', candidates: [] },
    request: null,
    cli: '',
    madeAt,
  };
}

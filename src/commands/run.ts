import { accountOf } from '#domain/actions/commands/account-of.ts';
import { defaultMaxAge, type Verification } from '#domain/actions/commands/action.ts';
import type { Command, ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import {
  changesPeers,
  isPlanStillValid,
  planCommand,
  preflightOf,
  replyKindOf,
  verdictOf,
  verifyDeadlineOf,
} from '#domain/actions/rules/actions.ts';
import { streamName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { isToken } from '#transport/subject.ts';
import type { TransportError } from '#transport/transport.ts';
import type { Refusal } from '#wire/decoded.ts';
import { changeReplies } from '#wire/ops/change.ts';
import type { PipelineDeps, RereadScope } from './deps.ts';
import { freshRound } from './fresh-round.ts';
import { inTurn } from './group-queue.ts';
import { readPlanFacts } from './plan-facts.ts';
import { runPreflight } from './preflight.ts';

/** Leaders respond in 2 to 9 ms, so one that misses this deadline is not responding rather than slow (ms). */
export const replyDeadline: DurationMs = 5000;
/** Maximum data age when the check before sending begins (ms). Liveness may be one round old; everything else is re-read. */
const freshAge: DurationMs = 4000;
/** How long to wait out a transient refusal before sending (ms). */
const recheckTimeout: DurationMs = 5000;
/** Pause between checks before sending (ms). */
const recheckPause: DurationMs = 500;
/** Pause between checks while verifying: short at first, then backing off (ms). */
const firstPause: DurationMs = 40;
const longestPause: DurationMs = 500;

/** Plans a command from the current state. */
export async function planNow(deps: PipelineDeps, command: Command, maxAge = defaultMaxAge): Promise<Plan> {
  const { isReadOnly, level, apiPrefix } = deps;
  const preflight = await runCommandPreflight(deps, command);
  const facts = await readPlanFacts(deps, command, preflight);
  const now = deps.clock.now();
  const model = deps.model();
  if (!model) return unknown(command, now);
  const context = { readOnly: isReadOnly(), level, now, maxAge, apiPrefix, preflight, ...facts };
  return withConnection(deps, planCommand(model, command, context));
}

/** Plans a command that no dialog keeps up to date: if the data is too old, it is read first. */
export async function planUnattended(deps: PipelineDeps, command: Command): Promise<Plan> {
  const plan = await planNow(deps, command);
  if (plan.permit.kind !== 'refused' || plan.permit.reason !== 'dataTooOld') return plan;
  await deps.read(rereadScopeOf(command));
  return planNow(deps, command);
}

/** Adds the connection that the request goes over, and refuses the plan if that connection cannot send it. */
function withConnection({ senders }: PipelineDeps, plan: Plan): Plan {
  const { request } = plan;
  const over = request && senders.over(accountOf(plan.command), request);
  const sent = over === null ? plan : { ...plan, request: request && { ...request, over } };
  if (sent.permit.kind === 'refused') return sent;
  const reason = sent.request?.subject.every(isToken) === true ? senders.refusal(sent.request) : 'unsendable';
  return reason === null ? sent : { ...sent, permit: { kind: 'refused', reason } };
}

/**
 * Waits for its turn, re-reads and rechecks the plan, briefly waits out transient refusals,
 * sends once, and verifies the result by reading, unless it is cancelled in the meantime.
 */
export function runCommand(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  isCancelled: () => boolean = () => false,
  deliver: Deliver = (fresh) => send(deps, fresh),
): Promise<Outcome> {
  return inTurn(deps.senders, plan.command, () => checkSendVerify(deps, plan, isCancelled, deliver));
}

async function checkSendVerify(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  isCancelled: () => boolean,
  deliver: Deliver,
): Promise<Outcome> {
  const checked = await recheck(deps, plan, isCancelled);
  if (!checked.ok) return { kind: 'aborted', reason: checked.error };
  const fresh = checked.value;
  const scope = rereadScopeOf(plan.command);
  const sentAt = deps.clock.now();
  const refused = await deliver(fresh);
  // The verification deadline starts now, because the reply may be late and a data transfer has to finish first.
  const since = deps.clock.now();
  if (refused === null) return verify(deps, fresh, scope, { sentAt, since }, isCancelled);
  return refused.kind === 'failed' && changesPeers(plan.command, fresh.effect)
    ? verifyAfterError(deps, fresh, scope, refused)
    : refused;
}

/** Checks a plan until it is allowed, or has been refused for longer than an election takes. */
export async function recheck(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  isCancelled: () => boolean,
): Promise<Result<Plan, RefusalReason | 'planChanged'>> {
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
    await sleep(deps.clock, recheckPause);
    checked = await check(deps, plan, scope);
  }
  return isCancelled() ? err('calledOff') : checked;
}

/** Replans from fresh data. Returns the new plan, or why it must not be sent. */
async function check(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  scope: RereadScope,
): Promise<Result<Plan, RefusalReason | 'planChanged'>> {
  const begun = deps.clock.now();
  const answered = await freshRound(deps, scope);
  if (answered === null) return err('dataTooOld');
  const fresh = await planNow(deps, plan.command, freshAge + deps.clock.now() - begun);
  if (fresh.permit.kind === 'refused') return err(fresh.permit.reason);
  if (!isPlanStillValid(plan, fresh)) return err('planChanged');
  const { leader } = fresh.basis;
  return leader !== null && !answered.has(leader) ? err('leaderSilent') : ok(fresh);
}

/** An error does not prove that nothing happened: up to 2.10, a peer is removed despite error 10075. */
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

/** Sends a plan that takes more than one request. `null`: accepted or unknown, so only reading can show the outcome. */
export type Deliver = (plan: Plan) => Promise<Outcome | null>;

/** Sends a plan's single request. `null` means the same as in {@link Deliver}. */
export async function send(deps: PipelineDeps, { command, request }: Plan): Promise<Outcome | null> {
  // A restore without its data would only block the name for a while.
  if (request === null || command.kind === 'streamRestore') return { kind: 'aborted', reason: 'unsendable' };
  const answer = await deps.senders.change(request, replyDeadline);
  if (answer.ok) {
    const reply = changeReplies[replyKindOf(command.kind)].read(answer.value.payload);
    if (reply.ok || reply.error.kind === 'undecodable') return null;
    return failed(reply.error.refusal);
  }
  return outcomeIfUnsent(answer.error);
}

/** Converts a server's refusal to an outcome. */
export function failed({ errorCode, code, description }: Refusal): Outcome {
  return { kind: 'failed', code: errorCode ?? code, description: withoutPaths(description) };
}

/** `null`: the request may have been sent. */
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

/** Verifies a plan whose request was sent earlier, and took longer than its deadline. */
export function verifyAgain(deps: PipelineDeps, plan: Plan, isCancelled: () => boolean): Promise<Outcome> {
  const now = deps.clock.now();
  return verify(deps, plan, rereadScopeOf(plan.command), { sentAt: now, since: now }, isCancelled);
}

/** Polls until the planned effect is visible or the deadline passes. */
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
    await sleep(deps.clock, nextPause);
    nextPause = Math.min(nextPause * 2, longestPause);
  }
}

/** A missing verdict means that nothing could be read. */
function stillOpen(verdict: Extract<Verification, { kind: 'open' }> | null): Outcome {
  const { reason, fields } = verdict ?? { reason: 'connectionLost' };
  return { kind: 'notVerified', reason, ...(fields === undefined ? {} : { fields }) };
}

/** The stream that a command changes, or the meta group if it changes none. */
function rereadScopeOf(command: Command): RereadScope {
  const { account, names } = subjectOf(command);
  if (account === null) return { kind: 'meta' };
  const consumer = 'consumer' in command && { consumer: command.consumer };
  return { kind: 'account', account, stream: streamName(names[0] ?? ''), ...consumer };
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

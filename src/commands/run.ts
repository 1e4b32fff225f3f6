import type { Verification } from '#domain/actions/commands/action.ts';
import type { ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import {
  changesPeers,
  isByPreflight,
  replyKindOf,
  verdictOf,
  verifyDeadlineOf,
} from '#domain/actions/rules/actions.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { TransportError } from '#transport/transport.ts';
import type { Refusal } from '#wire/decoded.ts';
import { changeReplies } from '#wire/ops/change.ts';
import type { PipelineDeps } from './deps.ts';
import { inTurn } from './group-queue.ts';
import { admitAction, type AdmittedAction } from './interlock/action.ts';
import { planNow, rereadScopeOf, runCommandPreflight } from './plan.ts';

/**
 * Waits for its turn, re-reads and rechecks the plan, briefly waits out transient refusals,
 * sends once, and verifies the result by reading, unless it is cancelled in the meantime.
 */
export function runCommand(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  isCancelled: () => boolean = () => false,
  deliver: Deliver = send,
): Promise<Outcome> {
  return inTurn(deps.senders, plan.command, () => checkSendVerify(deps, plan, isCancelled, deliver));
}

async function checkSendVerify(
  deps: PipelineDeps,
  plan: ConfirmedPlan,
  isCancelled: () => boolean,
  deliver: Deliver,
): Promise<Outcome> {
  const checked = await admitAction(deps, plan, isCancelled);
  if (!checked.ok) return { kind: 'aborted', reason: checked.error };
  const fresh = checked.value.plan;
  const sentAt = deps.clock.now();
  const refused = await deliver(checked.value);
  if (refused === null) return verify(deps, fresh, sentAt, isCancelled);
  return refused.kind === 'failed' && changesPeers(plan.command, fresh.effect)
    ? verifyAfterError(deps, fresh, refused)
    : refused;
}

/** An error does not prove that nothing happened: up to 2.10, a peer is removed despite error 10075. */
async function verifyAfterError(deps: PipelineDeps, plan: Plan, refused: Outcome): Promise<Outcome> {
  await deps.read(rereadScopeOf(plan.command));
  const { basis } = await planNow(deps, plan.command);
  const same = basis.members.join('\n') === plan.basis.members.join('\n');
  return same ? refused : { kind: 'notVerified', reason: 'refusedYetChanged' };
}

/** Sends a plan that takes more than one request. `null`: accepted or unknown, so only reading can show the outcome. */
export type Deliver = (admitted: AdmittedAction) => Promise<Outcome | null>;

/** Sends a plan's single request. `null` means the same as in {@link Deliver}. */
export async function send(admitted: AdmittedAction): Promise<Outcome | null> {
  const { command } = admitted.plan;
  // A restore without its data would only block the name for a while.
  if (command.kind === 'streamRestore') return { kind: 'aborted', reason: 'unsendable' };
  const answer = await admitted.send();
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

/** Polls until the planned effect is visible or the deadline passes. */
export async function verify(
  deps: PipelineDeps,
  plan: Plan,
  sentAt: number,
  isCancelled: () => boolean,
): Promise<Outcome> {
  const { clock, signal } = deps;
  const look = async () => {
    if (!isByPreflight(plan.command)) await deps.read(rereadScopeOf(plan.command));
    const preflight = await runCommandPreflight(deps, plan.command);
    const model = deps.model();
    return model?.link === 'live' ? verdictOf(model, plan, preflight) : null;
  };
  const verdict = await waitUntil(
    { clock, signal, timeout: verifyDeadlineOf(plan), pause: 40, maxPause: 500 },
    look,
    (seen) => seen?.kind === 'done' || seen?.isSettled === true || isCancelled(),
  );
  if (verdict?.kind === 'done') return { kind: 'verified', result: verdict.result, tookMs: clock.now() - sentAt };
  return isCancelled() ? { kind: 'notVerified', reason: 'calledOff' } : stillOpen(verdict);
}

/** A missing verdict means that nothing could be read. */
function stillOpen(verdict: Extract<Verification, { kind: 'open' }> | null): Outcome {
  const { reason, fields } = verdict ?? { reason: 'connectionLost' };
  return { kind: 'notVerified', reason, ...(fields === undefined ? {} : { fields }) };
}

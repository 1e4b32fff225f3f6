import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import { asStepOfRun } from '#domain/actions/preconditions/copy-risk.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { isRefusal } from '#collect/jetstream/errors.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';
import { planUnattended } from './plan.ts';
import { runAction } from './run-action.ts';

/** Runs the full action pipeline except for the peer-change lock, which the evacuation driver already holds. */
export async function runWithLockHeld(
  deps: RunDeps,
  command: Command,
  isCancelled: () => boolean = () => false,
): Promise<Outcome> {
  const plan = asStepOfRun(await planUnattended(deps, command));
  if (plan.permit.kind === 'refused') return { kind: 'aborted', reason: plan.permit.reason };
  // Nobody has confirmed this plan.
  if (plan.removes || plan.losesPositions) return { kind: 'aborted', reason: 'removesMessages' };
  return runAction({ ...deps, exclusively: (run) => run() }, plan, { isCalledOff: isCancelled });
}

/**
 * On busy servers, moving an R1 stream occasionally leaves it without a leader (2.11, 2.14). Cancelling the move
 * restores the leader, as if nothing had been sent.
 */
export async function cancelIfLeaderless(deps: RunDeps, stream: StreamKey, outcome: Outcome): Promise<Outcome> {
  if (outcome.kind !== 'notVerified' || outcome.reason !== 'leaderless') return outcome;
  const { kind } = await runWithLockHeld(deps, { kind: 'streamCancelMove', stream });
  return kind === 'verified' ? { kind: 'aborted', reason: 'noLeader' } : outcome;
}

/**
 * The cancellation was not sent, or the move had just finished, which the leader's own row only shows later (2.15.1).
 */
export function nothingToCancel(outcome: Outcome): boolean {
  if (outcome.kind === 'failed') return isRefusal(outcome, 'moveNotInProgress');
  return outcome.kind === 'aborted' || (outcome.kind === 'notVerified' && outcome.reason === 'refusedYetChanged');
}

/** Replication that outlasts the verification deadline is not a failure. */
export function isFailure(outcome: Outcome): boolean {
  return outcome.kind !== 'verified' && !(outcome.kind === 'notVerified' && outcome.reason === 'running');
}

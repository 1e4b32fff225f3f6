import type { Result } from '#lib/result.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Command, ConfirmedPlan, NotVerifiedReason, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { sameBasis } from '#domain/actions/preconditions/group.ts';

/** One command in a sequence. */
export interface SequenceStep {
  readonly command: Command;
  /** The expected leader. If another server leads by then, the step is skipped. */
  readonly from: ServerName;
}

/**
 * A confirmed plan is run only on the same peers and the same stream, whichever of the peers leads by then. A bare
 * command is for a stream whose peers an earlier step may have changed.
 */
export type AnyStep = SequenceStep | ConfirmedPlan | { readonly command: Command };

export type SequenceStepState =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'running' }
  /** The service takes no more actions from this account for now. */
  | { readonly kind: 'rateLimited' }
  | { readonly kind: 'verified'; readonly leader: ServerName | null }
  /** Another server is already the leader, or nothing is left to purge. */
  | { readonly kind: 'skipped' }
  | { readonly kind: 'stopped'; readonly why: StopReason };

export type StopReason =
  | { readonly kind: 'refused'; readonly reason: RefusalReason | 'planChanged' }
  | { readonly kind: 'notVerified'; readonly reason: NotVerifiedReason }
  | { readonly kind: 'failed'; readonly description: string }
  /** A server that was responding at the start no longer is. */
  | { readonly kind: 'silent'; readonly server: ServerName }
  /** It may stop at any moment, so no replica is moved. */
  | { readonly kind: 'maintenance'; readonly server: ServerName }
  | { readonly kind: 'called' }
  /** The service stopped without the step's outcome. */
  | { readonly kind: 'interrupted' }
  /** The step could not be planned, or the service refused to run it. */
  | { readonly kind: 'notSent'; readonly error: OpError };

export interface SequencePort {
  plan(command: Command): Promise<Result<Plan, OpError>>;
  run(plan: Plan): Promise<Result<Outcome, OpError>>;
  /** Waits about 500 ms for fresh data. */
  pause(): Promise<void>;
  /** A reason to stop regardless of the next step, or `null`. */
  alarm(): StopReason | null;
}

/** How often to plan a step whose refusal may be due to one slow poll. */
const maxPlanAttempts = 20;

/** The service lets a tenant start one more action every 2 s. */
const rateLimitPauses = 4;

/** These are about one group, and say nothing about the next step. A group that is not reported may have been deleted. */
const ownReasons: readonly string[] = [
  'othersIncomplete',
  'preferredUnfit',
  'successorDamaged',
  'notReported',
  'heldByRun',
] satisfies RefusalReason[];

/**
 * Runs the steps in order, planning each just before it runs. Passes over a group that is not in sync, and stops at any
 * other unexpected outcome. Resolves with whether none is left.
 */
export async function runSteps(
  steps: readonly AnyStep[],
  port: SequencePort,
  onStep: (index: number, state: SequenceStepState) => void,
): Promise<boolean> {
  let isComplete = true;
  for (const [index, step] of steps.entries()) {
    const state = await runWhenAdmitted(step, port, (next) => onStep(index, next));
    onStep(index, state);
    if (state.kind !== 'stopped') continue;
    // The step itself must stay unverified, so the next one names the likely cause.
    const alarm = state.why.kind === 'notVerified' && index + 1 < steps.length ? port.alarm() : null;
    if (alarm?.kind === 'silent') onStep(index + 1, stopped(alarm));
    const isPassedOver = !('basis' in step) && state.why.kind === 'refused' && ownReasons.includes(state.why.reason);
    if (!isPassedOver) return false;
    isComplete = false;
  }
  return isComplete;
}

/** Waits out the service's rate limit, and then plans again. What the service has turned away was not sent. */
async function runWhenAdmitted(
  step: AnyStep,
  port: SequencePort,
  onState: (state: SequenceStepState) => void,
): Promise<SequenceStepState> {
  for (;;) {
    const alarm = port.alarm();
    if (alarm !== null) return stopped(alarm);
    onState({ kind: 'running' });
    const state = await runStep(step, port);
    if (state.kind !== 'stopped' || state.why.kind !== 'notSent' || state.why.error.code !== 'tooMany') return state;
    onState({ kind: 'rateLimited' });
    for (let pauses = 0; pauses < rateLimitPauses; pauses += 1) await port.pause();
  }
}

async function runStep(step: AnyStep, port: SequencePort): Promise<SequenceStepState> {
  const planned = await planWithRetry(step.command, port);
  if (!planned.ok) return stopped({ kind: 'notSent', error: planned.error });
  const { permit, basis } = planned.value;
  const from =
    'from' in step ? step.from : 'basis' in step && step.command.kind === 'streamStepDown' ? step.basis.leader : null;
  if (from !== null && basis.leader !== null && basis.leader !== from) return { kind: 'skipped' };
  // The stream may have given up by itself what was to be purged.
  const refused = (reason: RefusalReason | 'planChanged'): SequenceStepState =>
    reason === 'unchanged' && step.command.kind === 'streamPurge'
      ? { kind: 'skipped' }
      : stopped({ kind: 'refused', reason });
  if (permit.kind === 'refused') return refused(permit.reason);
  if ('basis' in step && !sameBasis(basis, { ...step.basis, leader: basis.leader }))
    return stopped({ kind: 'refused', reason: 'planChanged' });
  // Only what the person has confirmed may be removed, whatever the new plan counts.
  const { removes, seen }: Partial<ConfirmedPlan> = step;
  const ran = await port.run({ ...planned.value, removes, seen });
  if (!ran.ok) return stopped({ kind: 'notSent', error: ran.error });
  return ran.value.kind === 'aborted' ? refused(ran.value.reason) : stepStateOf(ran.value);
}

async function planWithRetry(command: Command, port: SequencePort): Promise<Result<Plan, OpError>> {
  for (let attempts = 1; ; attempts += 1) {
    const planned = await port.plan(command);
    const permit = planned.ok ? planned.value.permit : null;
    if (permit?.kind !== 'refused' || !isTransientRefusal(permit.reason)) return planned;
    if (attempts >= maxPlanAttempts || port.alarm() !== null) return planned;
    await port.pause();
  }
}

export function stepStateOf(outcome: Outcome): SequenceStepState {
  switch (outcome.kind) {
    case 'verified':
      return { kind: 'verified', leader: outcome.result.kind === 'leads' ? outcome.result.leader : null };
    case 'notVerified':
      return stopped({ kind: 'notVerified', reason: outcome.reason });
    case 'failed':
      return stopped({ kind: 'failed', description: outcome.description });
    case 'aborted':
      return stopped({ kind: 'refused', reason: outcome.reason });
  }
}

function stopped(why: StopReason): SequenceStepState {
  return { kind: 'stopped', why };
}

import type { Result } from '#lib/result.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type {
  Command,
  CommandKind,
  ConfirmedPlan,
  NotVerifiedReason,
  Outcome,
  Plan,
} from '#domain/actions/commands/command.ts';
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
  /** `index`: of the step. */
  run(plan: Plan, index: number): Promise<Result<Outcome, OpError>>;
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

/** These change one group and need nothing of the meta leader, so no step depends on the outcome of another. */
const independentKinds: readonly CommandKind[] = ['streamStepDown', 'consumerStepDown', 'streamPurge'];

/** The servers report their replicas only for a whole account, and this many steps share one such report. */
export const maxStepsAtOnce = 50;

type StepListener = (index: number, state: SequenceStepState) => void;

/** The plan to run, or the state of a step that is not sent. */
type Decision = Plan | SequenceStepState;

/**
 * Runs the steps in order, planning each just before it runs. Once a step has been verified, up to `atOnce` independent
 * ones run together, and all of them end before another begins. Passes over a group that is not in sync, and stops at any
 * other unexpected outcome. Resolves with whether none is left.
 */
export async function runSteps(
  steps: readonly AnyStep[],
  port: SequencePort,
  onStep: StepListener,
  atOnce = 1,
): Promise<boolean> {
  let isComplete = true;
  let proven: CommandKind | undefined;
  for (let from = 0; from < steps.length;) {
    const next = steps.slice(from, from + atOnce);
    const ready = atOnce > 1 ? await readyOf(next, proven, port) : [];
    const states = await Promise.all(
      next.slice(0, ready.length || 1).map(async (step, at) => {
        const state = await runWhenAdmitted(step, from + at, port, onStep, ready[at]);
        onStep(from + at, state);
        return state;
      }),
    );
    from += states.length;
    if (states.some(({ kind }) => kind === 'verified')) proven = next[0]?.command.kind;
    const reasons = states.flatMap((state) => (state.kind === 'stopped' ? [state.why] : []));
    if (reasons.length === 0) continue;
    // The step itself must stay unverified, so the next one names the likely cause.
    const alarm = reasons.some(({ kind }) => kind === 'notVerified') && from < steps.length ? port.alarm() : null;
    if (alarm?.kind === 'silent') onStep(from, stopped(alarm));
    const isOwn = (why: StopReason) => why.kind === 'refused' && ownReasons.includes(why.reason);
    if (next.some((step) => 'basis' in step) || !reasons.every(isOwn)) return false;
    isComplete = false;
    proven = undefined;
  }
  return isComplete;
}

/** Decides the first steps of this kind, up to one that cannot run now. That one runs alone, so none overtakes it. */
async function readyOf(
  steps: readonly AnyStep[],
  kind: CommandKind | undefined,
  port: SequencePort,
): Promise<readonly Decision[]> {
  const alike = upTo(steps, ({ command }) => command.kind !== kind || !independentKinds.includes(kind));
  const decisions = await Promise.all(alike.map(async (step) => decide(step, await port.plan(step.command))));
  return port.alarm() === null ? upTo(decisions, (one) => 'why' in one) : [];
}

function upTo<Item>(items: readonly Item[], isEnd: (item: Item) => boolean): readonly Item[] {
  const end = items.findIndex(isEnd);
  return end < 0 ? items : items.slice(0, end);
}

/** Waits out the service's rate limit, and then plans again. What the service has turned away was not sent. */
async function runWhenAdmitted(
  step: AnyStep,
  index: number,
  port: SequencePort,
  onStep: StepListener,
  ready?: Decision,
): Promise<SequenceStepState> {
  const alarm = port.alarm();
  if (alarm !== null) return stopped(alarm);
  onStep(index, { kind: 'running' });
  const decision = ready ?? decide(step, await planWithRetry(step.command, port));
  if ('kind' in decision) return decision;
  const ran = await port.run(decision, index);
  if (ran.ok) return ran.value.kind === 'aborted' ? refused(step, ran.value.reason) : stepStateOf(ran.value);
  if (ran.error.code !== 'tooMany') return stopped({ kind: 'notSent', error: ran.error });
  onStep(index, { kind: 'rateLimited' });
  for (let pauses = 0; pauses < rateLimitPauses; pauses += 1) await port.pause();
  return runWhenAdmitted(step, index, port, onStep);
}

function decide(step: AnyStep, planned: Result<Plan, OpError>): Decision {
  if (!planned.ok) return stopped({ kind: 'notSent', error: planned.error });
  const { permit, basis } = planned.value;
  const from =
    'from' in step ? step.from : 'basis' in step && step.command.kind === 'streamStepDown' ? step.basis.leader : null;
  if (from !== null && basis.leader !== null && basis.leader !== from) return { kind: 'skipped' };
  if (permit.kind === 'refused') return refused(step, permit.reason);
  if ('basis' in step && !sameBasis(basis, { ...step.basis, leader: basis.leader }))
    return refused(step, 'planChanged');
  // Only what the person has confirmed may be removed, whatever the new plan counts.
  const { removes, seen }: Partial<ConfirmedPlan> = step;
  return { ...planned.value, removes, seen };
}

/** The stream may have given up by itself what was to be purged. */
function refused({ command }: AnyStep, reason: RefusalReason | 'planChanged'): SequenceStepState {
  return reason === 'unchanged' && command.kind === 'streamPurge'
    ? { kind: 'skipped' }
    : stopped({ kind: 'refused', reason });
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

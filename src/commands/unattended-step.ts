/** What a run adds to an action, because nobody watches its steps. */
import type { Outcome, Plan } from '../domain/actions/commands/command';
import { noPreflightResult } from '../domain/actions/commands/preflight';
import { isFullyReplicated } from '../domain/actions/evacuation/plan';
import { asStepOfRun } from '../domain/actions/preconditions/copy-risk';
import { verdictOf, verifyDeadlineOf } from '../domain/actions/rules/actions';
import type { DurationMs } from '../domain/base/time';
import { sleep } from '../lib/waiting';
import type { PipelineDeps } from './deps';
import { cancelIfLeaderless } from './evacuation-send';

const lookEvery: DurationMs = 500;

/**
 * A person may move a replica to repair its stream, or accept a risk. A run takes no risk, and moves only replicas of
 * streams that can spare one.
 */
export function withStepChecks({ model }: Pick<PipelineDeps, 'model'>, plan: Plan): Plan {
  const { command, permit } = plan;
  const stream = command.kind === 'streamMove' && permit.kind === 'allowed' && model()?.streams.get(command.stream);
  return stream && !isFullyReplicated(stream)
    ? { ...plan, permit: { kind: 'refused', reason: 'othersIncomplete' } }
    : asStepOfRun(plan);
}

/** Waits for a copy that outlasts the action's own deadline, by the usual polls. Takes back a move that ends leaderless. */
export async function finishStep(
  deps: PipelineDeps,
  plan: Plan,
  outcome: Outcome,
  isCalledOff: () => boolean,
): Promise<Outcome> {
  const { clock } = deps;
  const { command } = plan;
  let latest = outcome;
  let runningAt = clock.now();
  while (latest.kind === 'notVerified' && latest.reason === 'running' && !isCalledOff()) {
    await sleep(clock, lookEvery);
    const model = deps.model();
    const verdict = model?.link === 'live' ? verdictOf(model, plan, noPreflightResult) : null;
    if (verdict?.kind === 'done')
      return { kind: 'verified', result: verdict.result, tookMs: clock.now() - plan.madeAt };
    if (verdict?.reason === 'running') runningAt = clock.now();
    else if (clock.now() - runningAt > verifyDeadlineOf(plan))
      latest = { kind: 'notVerified', reason: verdict?.reason ?? 'connectionLost' };
  }
  return command.kind === 'streamMove' ? cancelIfLeaderless(deps, command.stream, latest) : latest;
}

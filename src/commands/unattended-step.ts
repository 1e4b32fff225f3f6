/** What a run adds to an action, because nobody watches its steps. */
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { isFullyReplicated } from '#domain/actions/evacuation/plan.ts';
import { asStepOfRun } from '#domain/actions/preconditions/copy-risk.ts';
import type { PipelineDeps } from './deps.ts';
import { cancelIfLeaderless } from './evacuation-send.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';

/**
 * A person may move a replica to repair its stream, or have it backed up first. A run takes no backup, and moves only replicas of
 * streams that can spare one.
 */
export function withStepChecks({ model }: Pick<PipelineDeps, 'model'>, plan: Plan): Plan {
  const { command, permit, effect } = plan;
  const mayElectDamaged = effect.kind === 'leaderChanges' && effect.mayElect?.some(({ why }) => why === 'damaged');
  if (permit.kind === 'allowed' && mayElectDamaged)
    return { ...plan, permit: { kind: 'refused', reason: 'successorDamaged' } };
  const stream = command.kind === 'streamMove' && permit.kind === 'allowed' && model()?.streams.get(command.stream);
  return stream && !isFullyReplicated(stream)
    ? { ...plan, permit: { kind: 'refused', reason: 'othersIncomplete' } }
    : asStepOfRun(plan);
}

/** Waits for a copy that outlasts the action's own deadline. Takes back a move that ends leaderless. */
export async function finishStep(
  deps: RunDeps,
  plan: Pick<Plan, 'command'>,
  outcome: Outcome,
  isCalledOff: () => boolean,
): Promise<Outcome> {
  const { command } = plan;
  const latest = await deps.peerChanges.finish(deps, command, outcome, isCalledOff);
  return command.kind === 'streamMove' ? cancelIfLeaderless(deps, command.stream, latest) : latest;
}

import type { ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { changesPeers } from '#domain/actions/rules/actions.ts';
import { runAudited } from './interlock/audited.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';
import { runRescue } from './rescue.ts';
import { runCommand, send } from './run.ts';

export interface ActionOrder {
  /** Default: the plan itself, for a step that nobody watches. */
  readonly confirmed?: ConfirmedPlan;
  readonly isCalledOff?: (() => boolean) | undefined;
  readonly onSent?: (() => void) | undefined;
}

/** Takes an action from its audit entry to its outcome. `plan` must be the engine's own. */
export function runAction(
  given: RunDeps,
  plan: Plan,
  { confirmed = plan, isCalledOff, onSent }: ActionOrder = {},
): Promise<Outcome> {
  const { command } = plan;
  const run = async (deps: RunDeps): Promise<Outcome> => {
    if (command.kind === 'metaRescue' || changesPeers(command, plan.effect)) {
      const outcome = await deps.exclusively(() =>
        command.kind === 'metaRescue'
          ? runRescue(deps, confirmed)
          : deps.peerChanges.run(deps, plan, confirmed, isCalledOff),
      );
      return outcome ?? { kind: 'aborted', reason: 'anotherRunning' };
    }
    return runCommand(deps, confirmed, isCalledOff, async (admitted) =>
      changesPeers(command, admitted.plan.effect) ? { kind: 'aborted', reason: 'planChanged' } : send(admitted),
    );
  };
  return runAudited(given, plan, run, onSent);
}

import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { ConfirmedPlan, OfferedBackup, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { changesPeers } from '#domain/actions/rules/actions.ts';
import { backUpFirst } from './backups/backup-first.ts';
import { runAudited } from './interlock/audited.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';
import { onceRemembered } from './peer-change/once-remembered.ts';
import { runRescue } from './rescue.ts';
import { runCommand, send } from './run.ts';

export interface ActionOrder {
  /** Default: the plan itself, for a step that nobody watches. */
  readonly confirmed?: ConfirmedPlan;
  readonly isCalledOff?: (() => boolean) | undefined;
  readonly onSent?: (() => void) | undefined;
  /** Of the page that gets the backup, if one is taken and needed. */
  readonly service?: QueryingPage['service'] | undefined;
}

/** Takes an action from its audit entry to its outcome. `plan` must be the engine's own. */
export async function runAction(
  given: RunDeps,
  plan: Plan,
  { confirmed = plan, isCalledOff = () => false, onSent, service = null }: ActionOrder = {},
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
  let backup: OfferedBackup | undefined;
  const runBackedUp = async (deps: RunDeps): Promise<Outcome> => {
    if (!confirmed.backsUp || !('stream' in command)) return run(deps);
    const taken = await backUpFirst(deps, command.stream, service);
    if (taken === null) return { kind: 'aborted', reason: 'backupFailed' };
    const outcome = await onceRemembered(deps, plan, command.stream, await run(deps));
    // Also if it is still running: after a crash, a copy may never end.
    if (outcome.kind === 'notVerified') backup = taken.file;
    else await taken.discard();
    return outcome;
  };
  // The audit log must not hold the file, or its address.
  const outcome = await runAudited(given, plan, runBackedUp, onSent);
  return { ...outcome, ...(backup && { backup }) };
}

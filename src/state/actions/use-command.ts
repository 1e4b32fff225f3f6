import { keepPreviousData } from '@tanstack/react-query';
import type { Command, Outcome, Plan } from '../../domain/actions/commands/command';
import type { OpError } from '../../domain/session/access/errors';
import { ok, type Result } from '../../lib/result';
import { useEngine } from '../engine/engine-context';
import { useRequest } from '../engine/queries';
import { announceAction } from './own-actions';

/**
 * A command's plan, refreshed every two seconds while shown, so its effect reflects live data and a temporarily refused
 * button re-enables itself. `null` until the first response.
 */
export function usePlan(command: Command): Result<Plan, OpError> | null {
  // The previous plan stays while a new one loads. Each plan names the command it belongs to.
  return useRequest('planCommand', command, { refetchInterval: 2000, placeholderData: keepPreviousData }).data ?? null;
}

export interface CommandCalls {
  readonly plan: (command: Command, signal?: AbortSignal) => Promise<Result<Plan, OpError>>;
  /**
   * Sends once, and then calls `onSent`. If the engine is lost, the outcome is unknown: `notVerified`, never `failed`.
   */
  readonly run: (plan: Plan, signal?: AbortSignal, onSent?: () => void) => Promise<Result<Outcome, OpError>>;
}

/** The page's side of the command port. */
export function useCommand(): CommandCalls {
  const engine = useEngine();
  return {
    plan: (command, signal) => engine.request('planCommand', command, signal),
    run: (plan, signal, onSent) => {
      const ending = engine.request('runCommand', plan, signal, { onSent }).then(lostAsUnverified);
      announceAction(plan.command, ending);
      return ending;
    },
  };
}

function lostAsUnverified(answer: Result<Outcome, OpError>): Result<Outcome, OpError> {
  return !answer.ok && answer.error.code === 'engineLost'
    ? ok({ kind: 'notVerified', reason: 'connectionLost' })
    : answer;
}

import { keepPreviousData, type QueryFunctionContext } from '@tanstack/react-query';
import { isBoundedRemoval, type Command, type Outcome, type Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { withRise } from '#domain/base/removal.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries, useRequest } from '#state/engine/queries.ts';
import { announceAction } from './own-actions.ts';

/**
 * A command's plan, refreshed every two seconds while shown, so its effect reflects live data and a temporarily refused
 * button re-enables itself. `null` until the first response.
 */
export function usePlan(command: Command): Result<Plan, OpError> | null {
  const engine = useEngine();
  const queryFn = async ({ signal, queryKey }: QueryFunctionContext) => {
    const last = queries.getQueryData<Result<Plan, OpError>>(queryKey);
    const next = await engine.request(
      'planCommand',
      command,
      signal,
      isSettled(last) ? asPoll(queryKey, planEvery) : {},
    );
    return next.ok && last?.ok ? ok(withRisingRemoval(last.value, next.value)) : next;
  };
  // The previous plan stays while a new one loads. Each plan names the command it belongs to.
  const options = { queryFn, refetchInterval: planEvery, placeholderData: keepPreviousData };
  return useRequest('planCommand', command, options).data ?? null;
}

const planEvery: DurationMs = 2000;

/** `earlier` can also be that of a dialog which was closed long ago. */
function withRisingRemoval(earlier: Plan, plan: Plan): Plan {
  const isComparable = earlier.permit.kind === 'allowed' && plan.madeAt - earlier.madeAt < 10 * planEvery;
  if (plan.removes === undefined || isBoundedRemoval(plan.command) || !isComparable) return plan;
  return { ...plan, removes: withRise(earlier.removes, plan.removes) };
}

/** The engine may hold back a poll, so a plan that is about to change is not asked for as one. */
function isSettled(plan: Result<Plan, OpError> | undefined): boolean {
  return plan?.ok === true && (plan.value.permit.kind !== 'refused' || !isTransientRefusal(plan.value.permit.reason));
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

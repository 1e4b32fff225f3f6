import { keepPreviousData } from '@tanstack/react-query';
import type { DurationMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '#domain/streaming/move/move.ts';
import type { Result } from '#lib/result.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { queries, useRequest } from '#state/engine/queries.ts';
import { useSelected } from '#state/engine/use-topic.ts';

/** A plan lists every channel and every stream of the account. */
const planEvery: DurationMs = 5000;

/** Why the engine has not done what was asked, or has not been asked at all. */
export type MoveFailure = MoveRefusal | OpError;

/** Whether the engine is working on this move. */
export function isMoving({ phase }: MoveRun): boolean {
  return phase === 'copying' || phase === 'following' || phase === 'switching';
}

/** The engine's current or most recent move. `undefined` until that is known. */
export function useMoveRun(): MoveRun | null | undefined {
  return useSelected('move', {}, ({ rows, loaded }) => (loaded ? (rows[0] ?? null) : undefined));
}

export interface PolledPlan {
  /** `null` until the first response. */
  readonly answer: Result<MovePlan, MoveFailure> | null;
  /** `false`: `answer` is still that of earlier choices. */
  readonly isCurrent: boolean;
}

/** The plan for these choices, made again while shown. Nothing is planned for `null`. */
export function useMovePlan(choices: MoveChoices | null): PolledPlan {
  const options = { refetchInterval: planEvery, placeholderData: keepPreviousData };
  const { data, isPlaceholderData } = useRequest('planMove', choices ?? undefined, options);
  const answer = data?.ok === true ? data.value : data;
  return { answer: choices && (answer ?? null), isCurrent: !isPlaceholderData };
}

/** Controls the engine's move. Resolves with the reason for a refusal, or with `null`. */
export function useControlMove(): (request: MoveRequest) => Promise<MoveFailure | null> {
  const engine = useEngine();
  return async (request) => {
    const answer = await engine.request('controlMove', request);
    const failure = answer.ok ? answer.value : answer.error;
    if (failure !== null) void queries.invalidateQueries({ queryKey: ['planMove'] });
    return failure;
  };
}

import { keepPreviousData, skipToken, useQuery } from '@tanstack/react-query';
import type { DurationMs } from '../../domain/base/time';
import type { OpError } from '../../domain/session/access/errors';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '../../domain/streaming/move/move';
import { err, type Result } from '../../lib/result';
import { useEngine } from '../engine/engine-context';
import { asPoll, queries } from '../engine/queries';
import { useSelected } from '../engine/use-topic';

const planKey = ['planMove'] as const;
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
  const engine = useEngine();
  const queryKey = [...planKey, choices];
  const { data, isPlaceholderData } = useQuery<Result<MovePlan, MoveFailure>>(
    {
      queryKey,
      queryFn:
        choices === null
          ? skipToken
          : async ({ signal }) => {
              const answer = await engine.request('planMove', choices, signal, asPoll(queryKey, planEvery));
              return answer.ok ? answer.value : err(answer.error);
            },
      placeholderData: keepPreviousData,
      refetchInterval: planEvery,
      staleTime: 0,
      gcTime: 0,
    },
    queries,
  );
  return { answer: choices === null ? null : (data ?? null), isCurrent: !isPlaceholderData };
}

/** Controls the engine's move. Resolves with the reason for a refusal, or with `null`. */
export function useControlMove(): (request: MoveRequest) => Promise<MoveFailure | null> {
  const engine = useEngine();
  return async (request) => {
    const answer = await engine.request('controlMove', request);
    const failure = answer.ok ? answer.value : answer.error;
    if (failure !== null) void queries.invalidateQueries({ queryKey: planKey });
    return failure;
  };
}

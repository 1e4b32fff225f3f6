import { keepPreviousData, skipToken, useQuery } from '@tanstack/react-query';
import type { DurationMs } from '../../domain/base/time';
import type { OpError } from '../../domain/session/access/errors';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '../../domain/streaming/move/move';
import { err, type Result } from '../../lib/result';
import type { EngineClient } from '../engine/engine-client';
import { useEngine } from '../engine/engine-context';
import { asPoll, queries } from '../engine/queries';
import { beginWork } from './work-in-progress';

const runKey = ['moveRun'] as const;
const planKey = ['planMove'] as const;
const runEvery: DurationMs = 1000;
/** A plan lists every channel and every stream of the account. */
const planEvery: DurationMs = 5000;

/** Why the engine has not done what was asked, or has not been asked at all. */
export type MoveFailure = MoveRefusal | OpError;

export interface PolledMove {
  readonly run: MoveRun | null;
  /** The latest request failed, so `run` is the last known one. */
  readonly failure: OpError | null;
}

/** Whether the engine is working on this move. */
export function isMoving({ phase }: MoveRun): boolean {
  return phase === 'copying' || phase === 'following' || phase === 'switching';
}

/** The engine's current or most recent move, polled while shown. `null` until the first response. */
export function useMoveRun(): PolledMove | null {
  const engine = useEngine();
  const { data } = useQuery<PolledMove>(
    {
      queryKey: runKey,
      queryFn: async ({ signal }) => {
        const answer = await engine.request('moveRun', null, signal, asPoll(runKey, runEvery));
        if (answer.ok) return { run: answer.value, failure: null };
        return { run: queries.getQueryData<PolledMove>(runKey)?.run ?? null, failure: answer.error };
      },
      refetchInterval: runEvery,
      staleTime: 0,
      gcTime: 0,
    },
    queries,
  );
  return data ?? null;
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

/** Controls the engine's move. Resolves with the reason for a refusal, or with `null` once the new state is shown. */
export function useControlMove(): (request: MoveRequest) => Promise<MoveFailure | null> {
  const engine = useEngine();
  return async (request) => {
    const answer = await engine.request('controlMove', request);
    const failure = answer.ok ? answer.value : answer.error;
    if (failure === null && request.kind === 'copy' && engine.home === 'worker') void holdPage(engine, request.choices);
    if (failure !== null) void queries.invalidateQueries({ queryKey: planKey });
    await queries.invalidateQueries({ queryKey: runKey });
    return failure;
  };
}

let endHold: (() => void) | null = null;

/** A worker's move ends with its page, so it is work in progress for as long as it runs, whichever screen is open. */
async function holdPage(engine: EngineClient, { system, account }: MoveChoices): Promise<void> {
  endHold?.();
  const end = beginWork({ kind: 'streamingMove', name: system, account });
  endHold = end;
  for (;;) {
    const answer = await engine.request('moveRun', null);
    if (endHold !== end || !answer.ok || answer.value === null || !isMoving(answer.value)) break;
    await new Promise((resolve) => setTimeout(resolve, runEvery));
  }
  end();
}

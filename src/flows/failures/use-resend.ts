import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { ResendPlanning, ResendSource, ResendChoices, ResendError } from '#domain/failures/resend.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { randomId } from '#lib/random-id.ts';
import type { Result } from '#lib/result.ts';
import { renewFailures } from '#state/cluster/use-failures.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRequest } from '#state/engine/queries.ts';

/** Between two requests for a plan (ms). The engine forgets a draft that is not asked for. */
const period = { reading: 100, waiting: 2000, ready: 30_000 } as const;

function periodOf(answer: Result<ResendPlanning, OpError> | undefined): DurationMs {
  if (answer?.ok !== true || answer.value.kind === 'failed') return period.waiting;
  if (answer.value.kind === 'reading') return period.reading;
  const { direct, needsConnection } = answer.value.plan;
  const mayChange = direct.some(({ offer }) => offer.kind === 'watching' || offer.kind === 'noWorker');
  return mayChange || needsConnection.length > 0 ? period.waiting : period.ready;
}

/** Keeps the plan for sending some messages up to date, and starts its run. `null`: there is nothing to plan now. */
export function useResend(source: ResendSource | null, choices: ResendChoices) {
  const engine = useEngine();
  const [draft, setDraft] = useState(randomId);
  const [isStarting, setStarting] = useState(false);
  const [refusal, setRefusal] = useState<ResendError | OpError | null>(null);
  const request = source === null ? undefined : { draft, source, choices };
  const { data, isPlaceholderData, refetch } = useRequest('planResend', request, {
    refetchInterval: ({ state }) => !isStarting && periodOf(state.data),
    placeholderData: (previous) => previous,
  });
  const planning = source !== null && data?.ok === true ? data.value : null;
  const failure = planning?.kind === 'failed' ? planning.trouble : null;

  /** Resolves with the id of the run, or `null`. */
  async function start(basis: string): Promise<string | null> {
    if (request === undefined) return null;
    setStarting(true);
    const answer = await engine.request('startResend', { ...request, basis });
    const started = answer.ok ? answer.value : answer;
    setRefusal(started.ok ? null : started.error);
    if (started.ok) setDraft(randomId());
    else await refetch();
    setStarting(false);
    renewFailures();
    return started.ok ? started.value : null;
  }
  return {
    planning,
    trouble: failure ?? (source !== null && data?.ok === false ? data.error : refusal),
    /** The plan is that of earlier choices, or is being started. */
    isBusy: isPlaceholderData || isStarting,
    start,
  };
}

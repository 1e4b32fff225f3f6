import { useEffect, useEffectEvent, useState } from 'react';
import { bulkCommand, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { asStepOfRun } from '#domain/actions/preconditions/copy-risk.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { useCommand } from '#state/actions/use-command.ts';

/** A new object is planned anew. */
export interface BulkOrder {
  readonly action: BulkAction;
  readonly streams: readonly StreamModel[];
}

export interface PlannedStream {
  readonly stream: StreamModel;
  readonly answer: Result<Plan, OpError>;
}

const rateLimitDelay: DurationMs = 500;
const plansAtOnce = 20;

/** Plans a few streams at a time, each once: a plan may cost the cluster a request. Returns those planned so far. */
export function useBulkPlans(order: BulkOrder): readonly PlannedStream[] {
  const calls = useCommand();
  const plan = useEffectEvent((command: Command, signal: AbortSignal) => calls.plan(command, signal));
  const [made, setMade] = useState<{ readonly of: BulkOrder; readonly planned: readonly PlannedStream[] } | null>(null);
  useEffect(() => {
    const ended = new AbortController();
    const planOne = async (stream: StreamModel): Promise<PlannedStream> => {
      const ask = () => plan(bulkCommand(order.action, stream.key), ended.signal);
      let answer = await ask();
      // The service's rate limit says nothing about the stream, so it is no reason to leave it out.
      while (!answer.ok && answer.error.code === 'tooMany' && !ended.signal.aborted) {
        await new Promise((resolve) => setTimeout(resolve, rateLimitDelay));
        answer = await ask();
      }
      return { stream, answer: answer.ok ? ok(asStepOfRun(answer.value)) : answer };
    };
    void (async () => {
      const all: PlannedStream[] = [];
      while (all.length < order.streams.length) {
        all.push(...(await Promise.all(order.streams.slice(all.length, all.length + plansAtOnce).map(planOne))));
        if (ended.signal.aborted) return;
        setMade({ of: order, planned: [...all] });
      }
    })();
    return () => ended.abort();
  }, [order]);
  return made?.of === order ? made.planned : [];
}

/** What a run has left, without the streams that it would only leave out again, such as one with no replica to move. */
export function streamsToRetry(
  planned: readonly PlannedStream[],
  done: ReadonlySet<StreamModel>,
): readonly StreamModel[] {
  const isRefusedForGood = ({ answer }: PlannedStream) =>
    answer.ok && answer.value.permit.kind === 'refused' && !isTransientRefusal(answer.value.permit.reason);
  return planned.filter((one) => !done.has(one.stream) && !isRefusedForGood(one)).map(({ stream }) => stream);
}

import { useRef, useState } from 'react';
import type { Ops } from '#contract/contract.ts';
import type { SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { phaseOfRun, type RunControl } from '#domain/runs/run.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { announceAction } from './own-actions.ts';

export interface SequenceProgress {
  readonly states: readonly SequenceStepState[];
  readonly ended: boolean;
  /** Why it has not started, or why this page has lost sight of it. */
  readonly trouble?: 'taken' | 'tooMany' | 'refused' | 'lost';
}

type StartOp = 'startBulk' | 'moveLeaders';

/** Has the engine run confirmed steps, and follows them. The run goes on when its screen is left. */
export function useSequence() {
  const engine = useEngine();
  const isLost = useStaleness() === 'engine';
  const [progress, setProgress] = useState<SequenceProgress | null>(null);
  const [id, setId] = useState<string | null>(null);
  const started = useRef<Promise<Omit<Ops['controlRun']['args'], 'control'> | null>>(null);

  /** Resolves with whether every step is done. */
  async function start<Op extends StartOp>(op: Op, args: Ops[Op]['args']): Promise<boolean> {
    const order: Ops[StartOp]['args'] = args;
    const answered = engine
      .request<StartOp>(op, order)
      .then((answer) =>
        answer.ok ? answer.value : err(answer.error.code === 'engineLost' ? ('lost' as const) : ('refused' as const)),
      );
    const kind = 'action' in order ? order.action.kind : 'leaders';
    started.current = answered.then((answer) => (answer.ok ? { id: answer.value, kind } : null));
    setProgress({ states: [], ended: false });
    const answer = await answered;
    if (answer.ok) setId(answer.value);
    else setProgress({ states: [], ended: true, trouble: answer.error });
    return answer.ok && follow(engine, answer.value, setProgress);
  }

  const control = (asked: RunControl) =>
    void started.current?.then((run) => run && engine.request('controlRun', { ...run, control: asked }));
  const run: SequenceProgress | null =
    progress?.ended === false && isLost ? { ...progress, trouble: 'lost' } : progress;
  const stage = run === null ? 'plan' : run.ended ? 'ended' : 'running';
  const controls: readonly RunControl[] = stage === 'running' ? ['pause', 'cancel'] : [];
  return { id, run, start, reset: () => setProgress(null), dialog: { stage, controls, onControl: control } as const };
}

/** Announces each action as this page's own, until the run is no longer active. */
function follow(engine: EngineClient, id: string, onProgress: (progress: SequenceProgress) => void): Promise<boolean> {
  const filter = { run: id };
  const endings = new Map<number, (ending: Result<Pick<Outcome, 'kind'>, never>) => void>();
  let states: readonly SequenceStepState[] = [];
  return new Promise((resolve) => {
    const look = () => {
      const steps = engine.rows('runSteps', filter).listing.getState().rows;
      const { rows, loaded } = engine.rows('runs', filter).listing.getState();
      for (const [index, { command, outcome }] of steps.entries()) {
        if (outcome && !endings.has(index)) announceAction(command, new Promise((end) => void endings.set(index, end)));
        if (outcome && outcome !== 'pending') endings.get(index)?.(ok({ kind: outcome }));
      }
      if (steps.length > 0) states = steps.map(({ state }) => state);
      const [run] = rows;
      const ended = loaded && (run === undefined || phaseOfRun(run) !== 'active');
      const isLost = ended && (run === undefined || run.state === 'interrupted');
      onProgress({ states, ended, ...(isLost && { trouble: 'lost' }) });
      if (!ended) return;
      for (const leave of watches) leave();
      for (const end of endings.values()) end(ok({ kind: 'notVerified' }));
      resolve(run?.state === 'done');
    };
    const watches = [engine.subscribe('runSteps', filter, look), engine.subscribe('runs', filter, look)];
  });
}

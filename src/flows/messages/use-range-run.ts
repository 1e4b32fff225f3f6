import { useEffect, useEffectEvent, useState } from 'react';
import { advanced, notStarted, type RangeProgress, type RangeStep } from '#domain/messages/reading/message-search.ts';
import type { SequenceRange } from '#domain/messages/reading/messages.ts';
import { compare, type Count } from '#domain/base/count.ts';
import { streamSince, type StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { PageLoadError } from './use-paged.ts';

/** A forgotten run ends: it pauses after this time (ms). */
export const maxUnattendedMs = 5 * 60_000;

const timers = {
  after(ms: number, run: () => void) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};

/** What to do with a range, step by step. */
export interface RangeTask<Step extends RangeStep, Found> {
  readonly range: SequenceRange;
  readonly nothing: Found;
  readonly step: (from: Count, found: Found, signal: AbortSignal) => Promise<Result<Step, PageLoadError>>;
  readonly merge: (found: Found, step: Step) => Found;
  readonly isFull: (found: Found) => boolean;
}

export interface RangeRun<Found> {
  readonly state: 'running' | 'stopped' | 'paused' | 'failed' | 'full' | 'replaced' | 'done';
  readonly progress: RangeProgress;
  readonly found: Found;
  /** The stream after the last step. */
  readonly identity?: StreamIdentity;
  readonly failure: PageLoadError | null;
  /** Before the next step. */
  readonly restMs: number;
}

export interface RangeControl<Found> extends RangeRun<Found> {
  readonly stop: () => void;
  readonly resume: () => void;
}

/**
 * Runs a task until it ends or the component is unmounted. A step counts in full or not at all, so continuing after a
 * stop or a failure neither skips nor repeats a message. Another task needs another component instance.
 */
export function useRangeRun<Step extends RangeStep, Found>(create: () => RangeTask<Step, Found>): RangeControl<Found> {
  const [task] = useState(create);
  const [run, setRun] = useState<RangeRun<Found>>({
    state: 'running',
    progress: notStarted(task.range),
    found: task.nothing,
    failure: null,
    restMs: 0,
  });
  const goOn = useEffectEvent((signal: AbortSignal) => void takeSteps(task, run, setRun, signal));
  useEffect(() => {
    const abort = new AbortController();
    goOn(abort.signal);
    return () => abort.abort();
  }, [run.state]);
  return {
    ...run,
    stop: () => setRun((now) => (now.state === 'running' ? { ...now, state: 'stopped' } : now)),
    resume: () => setRun((now) => ({ ...now, state: 'running', failure: null })),
  };
}

/** Asks for the next step before the last one is drawn, so that the engine works meanwhile. */
async function takeSteps<Step extends RangeStep, Found>(
  task: RangeTask<Step, Found>,
  run: RangeRun<Found>,
  setRun: (change: (current: RangeRun<Found>) => RangeRun<Found>) => void,
  signal: AbortSignal,
): Promise<void> {
  const startedAt = performance.now();
  for (let now = run; now.state === 'running';) {
    if (now.restMs > 0) await sleep(timers, now.restMs, signal);
    const answer = signal.aborted ? null : await task.step(now.progress.next, now.found, signal);
    if (answer === null || signal.aborted) return;
    const next = afterStep(task, now, answer);
    const isForgotten = next.state === 'running' && performance.now() - startedAt >= maxUnattendedMs;
    const [before, after] = [now.progress, isForgotten ? ({ ...next, state: 'paused' } as const) : next];
    setRun((current) => (current.state === 'running' && current.progress === before ? after : current));
    now = after;
  }
}

function afterStep<Step extends RangeStep, Found>(
  task: RangeTask<Step, Found>,
  run: RangeRun<Found>,
  answer: Result<Step, PageLoadError>,
): RangeRun<Found> {
  if (!answer.ok) return { ...run, state: 'failed', failure: answer.error };
  const { isReplaced, identity } = answer.value;
  if (isReplaced || (run.identity && streamSince(run.identity, identity) === 'replaced'))
    return { ...run, state: 'replaced' };
  const progress = advanced(run.progress, answer.value);
  const next = {
    ...run,
    progress,
    identity,
    restMs: answer.value.restMs,
    found: task.merge(run.found, answer.value),
  };
  if (compare(progress.next, task.range.to) > 0) return { ...next, state: 'done' };
  return task.isFull(next.found) ? { ...next, state: 'full' } : next;
}

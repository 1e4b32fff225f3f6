import { useEffect, useEffectEvent, useState } from 'react';
import {
  advanced,
  maxStepMessages,
  notStarted,
  type RangeProgress,
  type RangeStep,
  type StepArgs,
} from '#domain/messages/reading/message-search.ts';
import type { SequenceRange } from '#domain/messages/reading/messages.ts';
import { firstPace, paceAfter, type ReadPace } from '#domain/messages/reading/read-pace.ts';
import { compare } from '#domain/base/count.ts';
import type { Result } from '#lib/result.ts';
import type { PageLoadError } from './use-paged.ts';

/** A forgotten run ends: it pauses after this time (ms). */
const maxUnattendedMs = 5 * 60_000;

/** What to do with a range, step by step. */
export interface RangeTask<Step extends RangeStep, Found> {
  readonly range: SequenceRange;
  readonly nothing: Found;
  readonly step: (
    part: Pick<StepArgs, 'from' | 'maxMessages'>,
    found: Found,
    signal: AbortSignal,
  ) => Promise<Result<Step, PageLoadError>>;
  readonly merge: (found: Found, step: Step) => Found;
  readonly isFull: (found: Found) => boolean;
}

export interface RangeRun<Found> {
  readonly state: 'running' | 'stopped' | 'paused' | 'failed' | 'full' | 'replaced' | 'done';
  readonly progress: RangeProgress;
  readonly found: Found;
  readonly failure: PageLoadError | null;
  readonly pace: ReadPace;
  /** When the next step is due at the default pace, by `performance.now()`. */
  readonly dueAt: number;
  /** The time since it was last started or continued. */
  readonly unattendedMs: number;
}

export interface RangeControl<Found> extends RangeRun<Found> {
  /** It reads slowly for the sake of the stream's publishers. */
  readonly isYielding: boolean;
  readonly stop: () => void;
  readonly resume: () => void;
}

/**
 * Runs a task until it ends or the component is unmounted. A step counts in full or not at all, so continuing after a
 * stop or a failure neither skips nor repeats a message. Another task needs another component instance.
 * The speed may change while it runs.
 */
export function useRangeRun<Step extends RangeStep, Found>(
  create: () => RangeTask<Step, Found>,
  isFullSpeed: boolean,
): RangeControl<Found> {
  const [task] = useState(create);
  const [run, setRun] = useState<RangeRun<Found>>({
    state: 'running',
    progress: notStarted(task.range),
    found: task.nothing,
    failure: null,
    pace: firstPace,
    dueAt: 0,
    unattendedMs: 0,
  });
  const isPaced = useEffectEvent(() => !isFullSpeed);
  useEffect(() => {
    if (run.state !== 'running') return;
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const step = async () => {
      const waitingSince = performance.now();
      const restMs = isPaced() ? run.dueAt - waitingSince : 0;
      if (restMs > 0) await new Promise((resolve) => (timer = setTimeout(resolve, restMs)));
      const startedAt = performance.now();
      const part = { from: run.progress.next, maxMessages: isPaced() ? run.pace.maxMessages : maxStepMessages };
      const next = afterStep(task, run, await task.step(part, run.found, abort.signal));
      if (abort.signal.aborted) return;
      const dueAt = startedAt + next.pace.intervalMs;
      const unattendedMs = run.unattendedMs + performance.now() - waitingSince;
      const state = next.state === 'running' && unattendedMs >= maxUnattendedMs ? 'paused' : next.state;
      setRun((current) => (current === run ? { ...next, state, dueAt, unattendedMs } : current));
    };
    void step();
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [task, run]);
  return {
    ...run,
    isYielding: run.state === 'running' && run.pace.isWritten && !isFullSpeed,
    stop: () => setRun((now) => (now.state === 'running' ? { ...now, state: 'stopped' } : now)),
    resume: () => setRun((now) => ({ ...now, state: 'running', failure: null, unattendedMs: 0 })),
  };
}

function afterStep<Step extends RangeStep, Found>(
  task: RangeTask<Step, Found>,
  run: RangeRun<Found>,
  answer: Result<Step, PageLoadError>,
): RangeRun<Found> {
  if (!answer.ok) return { ...run, state: 'failed', failure: answer.error };
  if (answer.value.isReplaced) return { ...run, state: 'replaced' };
  const progress = advanced(run.progress, answer.value);
  const next = {
    ...run,
    progress,
    pace: paceAfter(run.pace, answer.value),
    found: task.merge(run.found, answer.value),
  };
  if (compare(progress.next, task.range.to) > 0) return { ...next, state: 'done' };
  return task.isFull(next.found) ? { ...next, state: 'full' } : next;
}

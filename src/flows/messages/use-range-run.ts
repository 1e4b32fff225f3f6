import { useEffect, useState } from 'react';
import { advanced, notStarted, type RangeProgress, type RangeStep } from '../../domain/messages/reading/message-search';
import type { SequenceRange } from '../../domain/messages/reading/messages';
import { compare, type Count } from '../../domain/base/count';
import type { Result } from '../../lib/result';
import type { PageLoadError } from './use-paged';

/** The least time from one step to the next, which bounds the load on the cluster (ms). */
const stepIntervalMs = 250;
/** A forgotten run ends: it pauses after reading this much. */
const maxUnattended = { messages: 1_000_000, bytes: 2 * 1024 ** 3 };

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
  readonly failure: PageLoadError | null;
  /** The progress when it was last started or continued. */
  readonly since: RangeProgress;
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
  const start = notStarted(task.range);
  const [run, setRun] = useState<RangeRun<Found>>({
    ...{ state: 'running', progress: start, since: start, found: task.nothing, failure: null },
  });
  useEffect(() => {
    if (run.state !== 'running') return;
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const interval = new Promise((resolve) => (timer = setTimeout(resolve, stepIntervalMs)));
    const step = async () => {
      const next = afterStep(task, run, await task.step(run.progress.next, run.found, abort.signal));
      if (next.state === 'running') await interval;
      if (!abort.signal.aborted) setRun((current) => (current === run ? next : current));
    };
    void step();
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [task, run]);
  return {
    ...run,
    stop: () => setRun((now) => (now.state === 'running' ? { ...now, state: 'stopped' } : now)),
    resume: () => setRun((now) => ({ ...now, state: 'running', failure: null, since: now.progress })),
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
  const next = { ...run, progress, found: task.merge(run.found, answer.value) };
  if (compare(progress.next, task.range.to) > 0) return { ...next, state: 'done' };
  if (task.isFull(next.found)) return { ...next, state: 'full' };
  const isLong =
    progress.messages - run.since.messages >= maxUnattended.messages ||
    progress.bytes - run.since.bytes >= maxUnattended.bytes;
  return isLong ? { ...next, state: 'paused' } : next;
}

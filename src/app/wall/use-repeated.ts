import { useEffect } from 'react';
import type { DurationMs } from '#domain/base/time.ts';

/** Runs `work` again and again with a pause before each run, or never for `null`. `work` must keep its identity. */
export function useRepeated(pause: DurationMs | null, work: (signal: AbortSignal) => Promise<void>): void {
  useEffect(() => {
    if (pause === null) return;
    const ended = new AbortController();
    const run = async () => {
      await work(ended.signal);
      if (!ended.signal.aborted) timer = setTimeout(() => void run(), pause);
    };
    let timer = setTimeout(() => void run(), pause);
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [pause, work]);
}

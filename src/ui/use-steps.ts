import { startTransition, useEffect, useMemo, useRef, useState } from 'react';
import { finish, type Steps } from '#lib/steps.ts';

type Work<Value> = () => Steps<Value>;

/** In ms. */
const taskLength = 8;

/**
 * The result of memoised `work`. Long work is spread over short tasks, so that none blocks the page: until it is done
 * the previous result stays, and at first there is none (`null`).
 */
export function useSteps<Value extends object>(work: Work<Value>, isLong: boolean): Value | null {
  const atOnce = useMemo(() => (isLong ? null : finish(work())), [work, isLong]);
  const [latest, setLatest] = useState(atOnce);
  if (atOnce !== null && atOnce !== latest) setLatest(atOnce);
  const progress = useRef<{ wanted: Work<Value> | null; isRunning: boolean }>({ wanted: null, isRunning: false });
  useEffect(() => {
    const state = progress.current;
    if (!isLong) return;
    state.wanted = work;
    // Work is not abandoned for newer work, or a list that changes all the time would never be shown.
    const run = async () => {
      state.isRunning = true;
      for (let done: Work<Value> | null = null; state.wanted !== null && state.wanted !== done;) {
        done = state.wanted;
        const result = await finishLater(done());
        if (progress.current.wanted !== null) startTransition(() => setLatest(result));
      }
      state.isRunning = false;
    };
    if (!state.isRunning) void run();
    return () => {
      state.wanted = null;
    };
  }, [work, isLong]);
  return atOnce ?? latest;
}

async function finishLater<Value>(steps: Steps<Value>): Promise<Value> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve));
    for (const end = performance.now() + taskLength; performance.now() < end;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }
}

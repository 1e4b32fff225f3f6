import { useEffect, useEffectEvent, useState } from 'react';
import type { Ops } from '#contract/contract.ts';
import { controlRun, useRuns } from '#state/actions/use-runs.ts';
import { useEngine } from '#state/engine/engine-context.tsx';

type Note = Omit<Ops['noteMaintenance']['args'], 'id'>;

/**
 * Keeps a maintenance in the list of runs. `note` is `null` until it has begun. Returns a function
 * that cancels the run; `onCancelled` is called when anybody has.
 */
export function useMaintenanceRun(note: Note | null, onCancelled: () => void): () => Promise<unknown> {
  const engine = useEngine();
  const [id, setId] = useState<string | null>(null);
  const run = useRuns().find((one) => one.id === id);
  const text = JSON.stringify(note);
  if (note === null && id !== null) setId(null);

  const send = useEffectEvent(() => {
    if (note)
      void engine.request('noteMaintenance', { ...note, id }).then((answer) => answer.ok && setId(answer.value));
  });
  useEffect(() => send(), [text]);

  const isCancelled = run?.state === 'cancelled';
  const reset = useEffectEvent(onCancelled);
  useEffect(() => (isCancelled ? reset() : undefined), [isCancelled]);

  return async () => run?.controls.includes('cancel') && controlRun(engine, run, 'cancel');
}

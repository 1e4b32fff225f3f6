import type { EvacuationRun } from './evacuation.ts';

/** An evacuation whose driver has ended with its process. One that was under way waits for someone to resume it. */
export function interrupted(run: EvacuationRun): EvacuationRun {
  const { kind } = run.state;
  const isDriven = kind === 'running' || kind === 'cancelling';
  // Nobody awaits the requests that were in flight. The model shows the moves that they started.
  return { ...run, sent: [], state: isDriven ? { kind: 'paused', interrupted: kind } : run.state };
}

import type { Run, RunControl } from '#domain/runs/run.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';

/** All long-running work that this page may see, oldest first. */
export function useRuns(): readonly Run[] {
  return useRows('runs', useMay('watch:runs') ? {} : null).rows;
}

/** Resolves with whether the engine has taken the request. */
export async function controlRun(engine: EngineClient, { id, task }: Run, control: RunControl): Promise<boolean> {
  const answer = await engine.request('controlRun', { id, kind: task.kind, control });
  return answer.ok && answer.value;
}

import type { DurationMs } from '#domain/base/time.ts';
import { workInProgress } from '#state/actions/work-in-progress.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { reloadWithInput } from '#state/stored/kept-input.ts';

const checkInterval: DurationMs = 1000;
/** A cache that keeps serving the old page must not cause a loop of reloads (ms). */
const betweenReloads: DurationMs = 30_000;

/** Reloads the frame when its engine is of another build, as soon as nothing is in progress. Drafts come along. */
export function reloadOnNewBuild(client: EngineClient): () => void {
  const [start] = performance.getEntriesByType('navigation');
  const isReloaded = start instanceof PerformanceNavigationTiming && start.type === 'reload';
  const timer = setInterval(() => {
    if (!client.state.getState().wrongBuild || isInUse() || (isReloaded && performance.now() < betweenReloads)) return;
    clearInterval(timer);
    reloadWithInput();
  }, checkInterval);
  return () => clearInterval(timer);
}

function isInUse(): boolean {
  return workInProgress.getState().works.length > 0 || document.querySelector('dialog[open]') !== null;
}

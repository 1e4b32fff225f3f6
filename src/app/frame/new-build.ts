import type { DurationMs } from '../../domain/base/time';
import type { EngineClient } from '../../state/engine-client';
import { workInProgress } from '../../state/work-in-progress';
import { parseRoute } from '../shell/route-info';

const checkInterval: DurationMs = 1000;
/** A cache that keeps serving the old page must not cause a loop of reloads (ms). */
const betweenReloads: DurationMs = 30_000;
/** The screens that consist of a form. */
const forms: readonly unknown[] = ['create', 'edit', 'publish', 'restore'];

/** Reloads the frame when its engine is of another build, as soon as that would cost the user nothing. */
export function reloadOnNewBuild(client: EngineClient): () => void {
  const [start] = performance.getEntriesByType('navigation');
  const isReloaded = start instanceof PerformanceNavigationTiming && start.type === 'reload';
  const timer = setInterval(() => {
    if (!client.state.getState().wrongBuild || isInUse() || (isReloaded && performance.now() < betweenReloads)) return;
    clearInterval(timer);
    location.reload();
  }, checkInterval);
  return () => clearInterval(timer);
}

function isInUse(): boolean {
  const { part } = parseRoute(location.hash.slice(1).replace(/\?.*/su, ''));
  const isInForm = forms.includes(part) && document.querySelector('#content :is(input, textarea)') !== null;
  return isInForm || workInProgress.getState().works.length > 0 || document.querySelector('dialog[open]') !== null;
}

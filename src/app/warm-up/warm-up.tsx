import { createMemoryHistory, RouterProvider } from '@tanstack/react-router';
import { Activity, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { paths } from '#text/paths.ts';
import { makeRouter } from '#app/router.tsx';
import { sampleCluster, sampleServer, sampleStatus } from './sample-cluster.ts';

/** So that it does not hold up the real overview (ms). */
const cleanUpAfter = 2000;

/**
 * Renders the overview of a sample while a person signs in, because code runs several times as fast the second time.
 * This takes idle time only, runs no effects, and goes into an element outside the document, which is returned.
 */
export async function warmUp(shell: ReactNode, signal: AbortSignal): Promise<HTMLElement> {
  const element = document.createElement('div');
  const history = createMemoryHistory({ initialEntries: [paths.overview(sampleCluster.key).slice(1)] });
  const router = makeRouter(() => shell, history);
  await router.load();
  if (signal.aborted) return element;
  const rendered = new MutationObserver(() => {
    rendered.disconnect();
    if (!signal.aborted) layOut(element);
  });
  rendered.observe(element, { childList: true });
  const root = createRoot(element);
  root.render(
    <Activity mode="hidden">
      <EngineProvider client={sampleClient()}>
        <RouterProvider router={router} />
      </EngineProvider>
    </Activity>,
  );
  signal.addEventListener('abort', () => setTimeout(() => root.unmount(), cleanUpAfter));
  return element;
}

/** The browser also prepares style rules and fonts on first use. The copy is gone again before anything is painted. */
function layOut(element: HTMLElement): void {
  const copy = document.importNode(element, true);
  for (const hidden of copy.children) hidden.removeAttribute('style');
  document.body.append(copy);
  copy.getBoundingClientRect();
  copy.remove();
}

function sampleClient(): EngineClient {
  const client = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), '');
  client.close();
  client.state.setState({ health: 'answering', status: sampleStatus });
  client.rows('cluster').listing.setState({ rows: [sampleCluster], loaded: true });
  client.rows('servers').listing.setState({ rows: [sampleServer], loaded: true });
  return client;
}

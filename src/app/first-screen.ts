import type { TopicName } from '#contract/contract.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { paths } from '#text/paths.ts';
import { OverviewPage, StreamsPage } from './screens.tsx';
import { parseRoute } from './shell/route-info.ts';

/** The screens that a page most often opens on, and the rows that each shows first. */
const firstScreens = {
  overview: {
    Screen: OverviewPage,
    topics: ['cluster', 'servers', 'serverLag', 'activity', 'incidents', 'incidentRecords', 'findingRecords'],
  },
  streams: { Screen: StreamsPage, topics: ['cluster', 'firstStreams'] },
} as const;

/** After this long without its rows, the page is rendered anyway, to say what is wrong (ms). */
const patience: DurationMs = 250;

/** Loads the code and fonts of the screen that the page opens on. Returns the topics that it will watch. */
export async function loadFirstScreen(): Promise<readonly TopicName[]> {
  const { screen, rest, part } = parseRoute(location.hash.slice(1).replace(/\?.*/su, ''));
  const name = screen ?? 'overview';
  if (rest.length > 0 || part !== null || (name !== 'overview' && name !== 'streams')) return ['cluster'];
  const { Screen, topics } = firstScreens[name];
  // Fonts that arrive later cause a second layout. A failure of the code is reported when the screen is rendered.
  await Promise.allSettled([Screen.preload(), ...[...document.fonts].map((font) => font.load())]);
  return topics;
}

/** Does the router's redirect in advance, which saves a render. Returns whether the URL changed. */
export function skipRedirect(client: EngineClient): boolean {
  const [cluster] = client.rows('cluster').listing.getState().rows;
  if (cluster === undefined || !['', '#/'].includes(location.hash)) return false;
  history.replaceState(null, '', paths.overview(cluster.key));
  return true;
}

/** Fetches topics together, so that a screen is rendered once instead of once for each. They stay watched for a moment. */
export function fetchFirstRows(client: EngineClient, topics: readonly TopicName[]): Promise<void> {
  return new Promise((resolve) => {
    const stops = topics.map((topic) =>
      client.subscribe(topic, {}, () => {
        if (topics.every((one) => client.rows(one).listing.getState().loaded)) finish();
      }),
    );
    const timer = setTimeout(finish, patience);
    function finish() {
      clearTimeout(timer);
      for (const stop of stops) stop();
      resolve();
    }
  });
}

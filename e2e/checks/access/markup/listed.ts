import type { Page } from '@playwright/test';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { goTo, waitForOverview } from '#e2e/support/console.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { startService, stopServices } from '#e2e/support/service.ts';
import { expect } from '#e2e/support/test.ts';
import { showCopies } from './copies.ts';
import { showEvents } from './events.ts';
import { addToReplies } from './replies.ts';
import { showShell } from './shell.ts';
import { showTyped } from './typed.ts';
import { routeOf, type Search, type Visit } from './visit.ts';
import { showWall } from './wall.ts';
import { marked, type Witness } from './witness.ts';

const hub = ['n1', 'n2', 'n3'];

/** The replicas and consumers stay behind, which must not become an alarm on a slow machine. */
const thresholds = { 'replicas-differ-for': '1h', 'peer-lag-for': '1h', 'stalled-after': '1h' };

/** Has a leaf node in its own domain, a stream with a consumer, and two moves for each text. */
async function startWorldWith(texts: readonly string[]) {
  const leafOf = (text: string) => marked(text, 'node');
  const cluster = generateCluster({
    servers: [...hub, ...texts.map(leafOf)],
    streams: 0,
    accounts: ['APP', ...texts.map((text) => marked(text, 'account'))],
    imports: ['APP'],
  });
  cluster.metaMembers = hub;
  for (const text of texts) {
    const stream = addStream(cluster, marked(text, 'account'), marked(text, 'stream'), hub, {
      consumers: [marked(text, 'consumer')],
    });
    // A wall lists a smaller backlog only once it knows the rates.
    stream.lastSeq = 2000;
    stream.behind.set('n3', 1);
    cluster.links.leafs.add(`${leafOf(text)} n1`);
    cluster.nodes.get(leafOf(text))!.cluster = leafOf(text);
  }
  addStream(cluster, 'APP', 'JOBS', hub, { consumers: ['worker'] });
  const moves = new Map<unknown, object>();
  for (const [index, text] of texts.entries()) {
    const move = (field: string, status: object) =>
      moves.set(addStream(cluster, 'APP', `${field}${String(index)}`, hub).name, status);
    move('moveStep', { type: 'move', description: marked(text, 'moveStep') });
    move('moveStatus', { type: marked(text, 'moveStatus') });
  }
  const world = await startScriptedWorld(cluster);
  addToReplies(world.server, '$SYS.>', {
    stream_detail: ({ name, cluster: group }) =>
      moves.has(name) && { cluster: { ...(group as object), desired: { status: moves.get(name) } } },
  });
  for (const text of texts) {
    const alone = () => ({ leader: leafOf(text), cluster_size: 1, quorum_needed: 1, replicas: [] });
    const additions = { server: () => ({ domain: text }), meta: alone, meta_cluster: alone };
    addToReplies(world.server, '$SYS.REQ.SERVER.>', additions, leafOf(text));
  }
  return world;
}

/** Shows up to 12 texts at once in the console and on a wall. */
export async function showListed(page: Page, witness: Witness, texts: readonly string[]): Promise<void> {
  const world = await startWorldWith(texts);
  try {
    const service = await startService({ ...world.serviceOptions('admin'), config: { thresholds } });
    const go = (path: readonly string[], search?: Search) => goTo(page, routeOf(path, search));
    const visit = { page, witness, texts, service, server: world.server, main: page.getByRole('main'), go };
    // First, because the events that follow may raise an alarm.
    const size = page.viewportSize()!;
    await showWall(visit);
    await page.setViewportSize(size);
    await page.goto(service.url);
    await waitForOverview(page);
    await showShell(visit);
    await showEvents(visit);
    await showTyped(visit);
    await showMoves(visit);
    await showCopies(visit);
  } finally {
    await page.goto('about:blank');
    await stopServices();
    await world.dispose();
  }
}

/** A frame has no control for a move. */
async function showMoves({ page, witness, texts, main, go }: Visit) {
  for (const [index, text] of texts.entries()) {
    for (const field of ['moveStep', 'moveStatus']) {
      const name = `${field}${String(index)}`;
      await go(['streams', 'APP', name]);
      await expect(main.getByTestId('stream-title')).toContainText(name);
      await chooseAction(main, 'Cancel change…');
      await witness.sees(text, page.getByRole('dialog'), field);
    }
  }
}

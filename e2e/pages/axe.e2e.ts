import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { cutRoute } from '#testing/scripted-server/links.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo, openHealthy, serverRow } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Each page state once: its path, and a selector that shows it has rendered. */
const screens = {
  'the cluster pages': [
    ['overview', '[data-testid="overview-sentence"]'],
    ['meta', '[data-testid="meta-drawing"]'],
    ['meta?servers=n1,n4', '[data-testid="consequence-bar"]'],
    ['servers', '[data-lane="cpu"] .recharts-wrapper'],
    ['servers/n1', '[data-testid="server-title"]'],
    ['streaming', 'role=heading[name="NATS Streaming"]'],
    ['activity', 'text=Audit log'],
    ['what-if?servers=n1,n4', '[data-testid="what-if-streams"]'],
    ['what-if?servers=n1,n4&show=consumers', '[data-testid="what-if-consumer"]'],
  ],
  'the replica and topology pages': [
    ['placement', '[data-testid="placement-matrix"]'],
    ['placement?view=table', 'role=grid[name="Streams and servers"]'],
    ['placement?view=balance', '[data-testid="placement-skew"]'],
    ['placement?view=zones', '[data-testid="placement-spread"]'],
    ['placement?heat=bytes&at=n1/ORDERS/ORDERS', '[data-testid="placement-explanation"]'],
    ['lag', '[data-testid="lag-row"]'],
    ['topology?servers=n3', '[data-testid="topology-server"]'],
    ['topology?view=matrix', 'role=img[name=/Routes between the servers/]'],
  ],
  'the stream pages': [
    ['streams', '[data-testid="stream-row"]'],
    ['streams/ORDERS/ORDERS', '[data-testid="consumer-row"]'],
    ['streams/ORDERS/ORDERS/replicas', '[data-testid="raft-lane"]'],
    ['streams/ORDERS/ORDERS?log=table', 'role=table[name="Raft log"]'],
    ['streams/ORDERS/ORDERS?lag=shown&span=minutes', '[data-testid="lag-chart"]'],
    ['streams/ORDERS/ORDERS/consumers/billing', '[data-testid="consumer-title"]'],
  ],
} satisfies Screens;

/** Wizards do not depend on the state of the cluster. */
const wizards = {
  'the stream wizard': [
    ['create/stream?account=APP&step=start', '[data-testid="wizard-paste"]'],
    ['create/stream?account=APP&step=essentials', '[data-testid="wizard-check"]'],
    ['create/stream?account=APP&step=more&from=ORDERS_ALL&fromAccount=ORDERS', 'role=button[name=/^Sources 1/]'],
    ['create/stream?account=APP&step=review&from=ORDERS&fromAccount=ORDERS', '[data-testid="wizard-export"]'],
    ['streams/ORDERS/ORDERS/edit?step=more', '[data-testid="wizard-step"]'],
  ],
  'the wall, bucket and consumer wizards': [
    ['walls', '[data-testid="wall-preview"] iframe'],
    ['create/kv?account=APP', '[data-testid="wizard-step"]'],
    ['create/objects?account=APP', '[data-testid="wizard-step"]'],
    ['streams/ORDERS/ORDERS/create/consumer?step=start', '[data-step="start"]'],
    ['streams/ORDERS/ORDERS/create/consumer?step=essentials', '[data-step="essentials"]'],
    ['streams/ORDERS/ORDERS/create/consumer?step=more', '[data-step="more"]'],
    ['streams/ORDERS/ORDERS/create/consumer?step=review', '[data-step="review"]'],
  ],
} satisfies Screens;

type Screens = Readonly<Record<string, readonly (readonly [path: string, shown: string])[]>>;

for (const [what, paths] of Object.entries<Screens[string]>({ ...screens, ...wizards }))
  test(`axe finds no violations on ${what}, in both themes`, { tag: '@verify' }, async ({ page, start }) => {
    const world = await start(demoCluster());
    await openHealthy(page, world);
    // A lagging replica, a cut route and a silent server bring out each colour of a state.
    const { cluster } = world.server;
    cluster.streams.get(streamId('ORDERS', 'ORDERS'))!.behind.set('n2', 40);
    cutRoute(cluster, 'n2', 'n5');
    if (what in screens) {
      nodeOf(cluster, 'n3').up = false;
      await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'silent');
    }
    for (const [path, shown] of paths) {
      await goTo(page, path);
      await expect(page.locator(shown).first(), path).toBeVisible();
      await expectCleanInBothThemes(page, path);
    }
  });

test('axe finds no violations on the connect page, in both themes', async ({ page, start }) => {
  await page.goto((await start(demoCluster())).demoUrl);
  await expect(page.getByRole('button', { name: /administrator/i })).toBeVisible();
  await expectCleanInBothThemes(page);
});

import { connectAs } from '#scripts/demo/client.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { walkThroughProtobuf } from './support/protobuf-journey.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeEach(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
});
test.afterEach(() => world.dispose());

test('Protobuf is read and edited with a schema, within the security policy', { tag: '@verify' }, async ({ page }) => {
  const violations: string[] = [];
  page.on('console', (message) => /Content.Security.Policy/i.test(message.text()) && violations.push(message.text()));
  await openDemo(page, world);
  await goTo(page, 'access?account=APP');
  const { user, password } = world.cluster.logins.app;
  await addConnection(page, 'APP', { user, password });
  const client = await connectAs(world.cluster, 'app');
  await walkThroughProtobuf(page, client, () => expectCleanAtRest(page)).finally(() => client.close());
  expect(violations).toEqual([]);
});

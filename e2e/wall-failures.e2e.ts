import { startService } from './support/service.ts';
import { test } from './support/test.ts';
import { healthy, notLive, notResponding, watchWall } from './support/wall-watch.ts';
import { startWorld } from './support/world.ts';

// The short form of `checks/outages/wall.check.ts`.
test('a wall shows a killed server, and a killed service', { tag: '@quick' }, async ({ page }) => {
  const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  try {
    const service = await startService(world.serviceOptions('admin'));
    const wall = await watchWall(page);
    await wall.step('open', () => page.goto(service.address.replace('/#', '/wall.html?pages=verdict#')), healthy);
    await wall.step('kill n3', () => world.cluster.kill('n3'), notResponding('n3'));
    await wall.step('kill the service', () => service.stop('SIGKILL'), notLive('service is unreachable'));
    await wall.step('start the service', () => service.start(), notResponding('n3'));
  } finally {
    await world.dispose();
  }
});

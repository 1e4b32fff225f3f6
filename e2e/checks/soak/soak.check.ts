import { setTimeout as observeFor } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { workClient } from '#testing/findings/work-client.ts';
import { openServicePage } from '#testing/service-page.ts';
import * as healthy from '#testing/workloads/healthy.ts';
import { Shift } from '#testing/workloads/shift.ts';
import { goTo, waitForOverview } from '#e2e/support/console.ts';
import { afterServices, startService } from '#e2e/support/service.ts';
import { signIn } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';
import { Facts } from '#e2e/support/truth/facts.ts';
import { byServers, noFaults, watchPages } from '#e2e/support/truth/watch.ts';
import { typeLogin } from '#e2e/support/wall-watch.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';
import { judgeFindings } from './findings.ts';
import { heapOfEngine, heapOfPage, heapOfService, tellingHeap } from './memory.ts';

const minute = 60_000;
/** The longest job of the workloads takes seven. */
const minutes = Number(process.env['CONCLAVE_SOAK_MINUTES'] ?? 8);
const allowedGrowthMiB = 5;

/** Of the service, as the servers count them. The wall connects over WebSocket. */
async function requestsSoFar(cluster: Cluster): Promise<number> {
  const lists = await Promise.all(cluster.servers.map(({ name }) => cluster.monitor(name, '/connz?acc=%24SYS')));
  return (lists as { connections: { name?: string; type: string; in_msgs: number }[] }[])
    .flatMap(({ connections }) => connections)
    .filter(({ name, type }) => name === 'conclave' && type === 'nats')
    .reduce((sum, { in_msgs }) => sum + in_msgs, 0);
}

async function requestsInAMinute(cluster: Cluster): Promise<number> {
  const before = await requestsSoFar(cluster);
  await observeFor(minute);
  return (await requestsSoFar(cluster)) - before;
}

test('traffic, hard but healthy workloads and a rolling restart raise no false alarm, and no memory grows', async ({
  browser,
  context,
}) => {
  test.setTimeout((minutes + 10) * minute);
  const { mqttListener, ...workloads } = healthy;
  const world = await startWorld({ extraConfig: mqttListener });
  afterServices(() => world.dispose());
  const { cluster } = world;
  const traffic = await startTraffic(cluster, { varies: true });
  afterServices(traffic.stop);
  const service = await startService({ ...world.serviceOptions('admin'), env: tellingHeap });
  const openConsole = (page: Page) => page.goto(service.address).then(() => waitForOverview(page));

  const errors: string[] = [];
  context.on('weberror', (error) => errors.push(error.error().message));
  const list = await context.newPage();
  const socket = list.waitForEvent('websocket');
  await openConsole(list);
  await goTo(list, 'streams');
  // The wall runs an engine of its own, as it does without the service.
  const wall = await context.newPage();
  await wall.goto(`${world.url}/wall.html?rotate=5s`);
  const wsUrls = cluster.servers.map(({ wsUrl }) => wsUrl);
  await typeLogin(wall, wsUrls, cluster.logins.observer);

  const engineUrl = (await socket).url().replace(/^ws/, 'http');
  const headers = await signIn(service, service.address);
  const findings = judgeFindings(cluster, await openServicePage(engineUrl, headers, afterServices));
  afterServices(findings.close);
  const site = { cluster, app: await workClient(cluster, 3), shift: new Shift(), minute };
  afterServices(() => site.shift.end().finally(site.app.close));
  const idle = new Set(Object.keys(workloads));
  for (const [name, run] of Object.entries(workloads)) await run(site, () => idle.delete(name));
  const end = Date.now() + minutes * minute;
  await findings.markSemaphore();

  /** Twenty more pages are open meanwhile. */
  async function withVisitors<Result>(work: () => Promise<Result>): Promise<Result> {
    const closers: (() => void)[] = [];
    for (let count = 0; count < 20; count += 1) {
      const visitor = await openServicePage(engineUrl, headers, (close) => closers.push(close));
      for (const topic of ['servers', 'streams', 'incidents'] as const) visitor.watch(topic);
    }
    return work().finally(() => closers.forEach((close) => close()));
  }

  await test.step('the pages agree with the servers, and more pages cause no more requests', async () => {
    const facts = new Facts(cluster);
    afterServices(() => facts.stop());
    // It is full by design from time to time, which the servers' figures do not tell.
    facts.tell('APP/SEMAPHORE', 'open');
    const watched = await watchPages(browser, openConsole, null);
    const few = await requestsInAMinute(cluster);
    const many = await withVisitors(() => requestsInAMinute(cluster));
    console.log(`Requests a minute: ${few} with 4 pages, ${many} with 24`);
    // Slow polls fall into one minute or the other.
    expect.soft(many).toBeLessThan(1.5 * few);
    await facts.stop();
    expect.soft(await watched.finish(facts, byServers)).toMatchObject(noFaults);
  });

  const measureHeaps = async () => ({
    service: await heapOfService(service),
    console: await heapOfPage(list),
    wall: (await heapOfPage(wall)) + (await heapOfEngine(wall)),
  });
  const [first, ...others] = cluster.servers.map(({ name }) => name);
  // The first restart loads and compiles the code for incidents.
  await withVisitors(() => findings.restart(first!, 'lameDuck', 0));
  const [engine] = wall.workers();
  const before = await measureHeaps();
  // Some servers return before anything has timed out.
  for (const [index, name] of others.entries())
    await withVisitors(() => findings.restart(name, index % 2 === 0 ? 'stop' : 'lameDuck', index * 10_000));
  await observeFor(Math.max(0, end - Date.now()));
  const after = await measureHeaps();
  console.log(`Heaps (MiB): ${JSON.stringify({ before, after })}`);

  findings.conclude();
  for (const name of ['service', 'console', 'wall'] as const)
    expect.soft(after[name] - before[name], `growth of the ${name}`).toBeLessThanOrEqual(allowedGrowthMiB);
  // A new worker would have started with an empty heap.
  expect(wall.workers()[0]).toBe(engine);
  await expect(wall.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');
  await expect(list.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live');
  expect([...idle], 'workloads that did nothing').toEqual([]);
  expect(errors).toEqual([]);
  expect(service.output()).not.toContain('Internal error');
});

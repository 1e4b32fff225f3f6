import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { endLeftOvers } from '../scripts/cluster/guardian.mjs';
import { askDemo } from '../scripts/demo/control.mjs';
import { ensureNatsServer } from '../scripts/nats-server/ensure.mjs';
import { newestLine } from '../scripts/nats-server/lines.mjs';
import { root } from '../scripts/setup/run.mjs';
import { goTo } from './support/console';
import { expect, test } from './support/test';

let demos: string;
let demo: ChildProcess;
let ended: Promise<unknown>;

test.beforeEach(() => {
  demos = mkdtempSync(join(tmpdir(), 'conclave-demos-'));
});
test.afterEach(async () => {
  demo.kill();
  await ended;
  await endLeftOvers(join(demos, '1/cluster'));
  rmSync(demos, { recursive: true, force: true });
});

/** Runs what `npm start` runs, and resolves with all that it has printed once it is ready. */
async function start(): Promise<string> {
  const { path } = await ensureNatsServer({ line: newestLine });
  const env = { ...process.env, CONCLAVE_DEMOS: demos, NATS_SERVER: path };
  demo = spawn(process.execPath, ['scripts/start.mjs', '--port', '0', '--quiet-cluster'], { cwd: root, env });
  ended = once(demo, 'exit');
  let output = '';
  return new Promise((resolve, reject) => {
    const take = (chunk: Buffer) => {
      output += chunk.toString();
      if (/^Conclave is ready: \S+\n/m.test(output)) resolve(output);
    };
    demo.stdout?.on('data', take);
    demo.stderr?.on('data', take);
    demo.once('close', () => reject(new Error(`the demo exited:\n${output}`)));
  });
}

const addressAfter = (label: string, output: string) => new RegExp(`^${label}: (\\S+)$`, 'm').exec(output)?.[1] ?? '';

const overviewOf = (page: Page) => page.getByTestId('overview-sentence');

const expectLiveWall = (page: Page) => expect(page.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');

/** Keys and objects can be read only as a user of their account. */
async function expectAccountScreens(page: Page) {
  await goTo(page, 'kv/APP/settings');
  await page.getByTestId('key-row').filter({ hasText: 'theme' }).waitFor();
  await goTo(page, 'objects/APP/reports');
  await page.getByTestId('object-row').filter({ hasText: 'summary.txt' }).waitFor();
  await goTo(page, 'streams/ORDERS/ORDERS/publish');
  await page.getByLabel('Subject', { exact: true }).fill('orders.all.eu');
  await expect(page.getByTestId('publish-send')).not.toHaveAttribute('aria-disabled', 'true');
}

test('the addresses open the console and the wall, and a killed demo leaves no service', async ({ page }) => {
  const output = await start();
  expect(output).toMatch(/\nWall: \S+\nService: \S+\nConclave is ready: \S+\n$/);
  await page.goto(addressAfter('Conclave is ready', output));
  await page.getByRole('button', { name: 'Open as administrator' }).click();
  await overviewOf(page).waitFor();
  await expectAccountScreens(page);

  const service = addressAfter('Service', output);
  await page.goto(service);
  await overviewOf(page).waitFor();
  await expectAccountScreens(page);

  await page.goto(addressAfter('Wall', output));
  await expectLiveWall(page);

  demo.kill('SIGKILL');
  const isGone = () =>
    fetch(service).then(
      () => false,
      () => true,
    );
  await expect.poll(isGone).toBe(true);
  // The service releases its state last.
  await expect.poll(() => existsSync(join(demos, '1/cluster-service/state/conclave.lock'))).toBe(false);
});

test(
  'the service’s addresses stay valid after a reset, for open pages and new browsers',
  { tag: '@verify' },
  async ({ page, browser }) => {
    const output = await start();
    const [service, wall] = [addressAfter('Service', output), addressAfter('Wall', output)];
    const kiosk = await browser.newPage();
    await kiosk.goto(wall);
    await expectLiveWall(kiosk);
    await page.goto(service);
    await overviewOf(page).waitFor();
    const { text } = await askDemo(1, { action: 'reset' }, demos);
    expect(addressAfter('Service', text)).toBe(service);
    expect(addressAfter('Wall', text)).toBe(wall);
    await expectAccountScreens(page);
    await expectLiveWall(kiosk);
    await kiosk.close();

    const other = await browser.newPage();
    await other.goto(wall);
    await expectLiveWall(other);
    await other.goto(service);
    await overviewOf(other).waitFor();
    await other.close();
  },
);

test('the demo runs without a service that cannot start, and says why', { tag: '@verify' }, async ({ page }) => {
  mkdirSync(join(demos, '1/cluster-service'), { recursive: true });
  writeFileSync(join(demos, '1/cluster-service/state'), 'not a folder');
  const output = await start();
  expect(output).toMatch(/^The demo runs without the service\.[^]*cluster-service\/state/m);
  expect(output).not.toContain('Service: ');
  await page.goto(addressAfter('Conclave is ready', output));
  await page.getByRole('button', { name: 'Open as administrator' }).click();
  await overviewOf(page).waitFor();
});

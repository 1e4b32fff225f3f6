import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { askDemo } from '#scripts/demo/control.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { root } from '#scripts/setup/run.ts';
import { expectClean } from './support/axe.ts';
import { answerHost, expectHostState, frameOf, hostErrors, hostLink } from './support/example-host.ts';
import { expect, test } from './support/test.ts';

let demos: string;
let example: ChildProcess;
let ended: Promise<unknown[]>;

test.beforeEach(() => {
  demos = mkdtempSync(join(tmpdir(), 'conclave-demos-'));
});
test.afterEach(async () => {
  example.kill();
  await ended;
  rmSync(demos, { recursive: true, force: true });
});

/** Runs what `npm run example:embed` runs, and resolves with the address that it prints. */
async function start(): Promise<string> {
  const { path } = await ensureNatsServer({ line: newestLine });
  const env = { ...process.env, CONCLAVE_DEMOS: demos, NATS_SERVER: path };
  example = spawn(process.execPath, ['scripts/example-embed.ts', '--port', '0'], { cwd: root, env });
  ended = once(example, 'exit');
  let output = '';
  return new Promise((resolve, reject) => {
    const take = (chunk: Buffer) => {
      output += chunk.toString();
      const [, address] = /^Host page: (\S+)\n/m.exec(output) ?? [];
      if (address !== undefined) resolve(address);
    };
    example.stdout?.on('data', take);
    example.stderr?.on('data', take);
    example.once('close', () => reject(new Error(`the example exited:\n${output}`)));
  });
}

async function followLinksBothWays(page: Page) {
  const frame = frameOf(page);
  const title = frame.getByRole('heading', { level: 1 });
  await hostLink(page, 'Streams').click();
  await expect(frame.getByRole('link', { name: 'PAYMENTS', exact: true })).toBeVisible();
  // A stream of the account APP.
  await expect(frame.getByText('CATALOG')).toHaveCount(0);
  await frame.getByRole('link', { name: 'PAYMENTS', exact: true }).click();
  await expect(page).toHaveURL(/\/jetstream\/streams\/\w+\/PAYMENTS$/);
  await page.goBack();
  await expect(title).toHaveText('Streams');
  await page.goBack();
  await expect(hostLink(page, 'Overview')).toHaveAttribute('aria-current', 'page');
  await page.goForward();
  await page.goForward();
  await expect(title).toContainText('PAYMENTS');
  await page.reload();
  await expect(title).toContainText('PAYMENTS');
}

async function createPublishAndRead(page: Page) {
  const frame = frameOf(page);
  const field = (name: string) => frame.getByTestId('wizard-step').getByLabel(name, { exact: true });
  await hostLink(page, 'Streams').click();
  await frame.getByRole('link', { name: 'New stream…' }).click();
  await field('Name').fill('REFUNDS');
  await field('Subjects').fill('refunds.new');
  await frame.getByRole('link', { name: 'Next: Review' }).click();
  const create = frame.getByRole('button', { name: 'Create REFUNDS' });
  await create.click();
  await answerHost(page, 'REFUNDS', 'Cancel');
  await expect(frame.getByTestId('guard-note')).toHaveAttribute('data-state', 'declined');
  await create.click();
  await answerHost(page, 'REFUNDS');
  await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });

  await expect(page).toHaveURL(/REFUNDS$/);
  await frame.getByRole('link', { name: 'Publish…' }).click();
  await frame.getByLabel('Body', { exact: true }).fill('order 4711');
  await frame.getByTestId('publish-send').click();
  await answerHost(page, 'REFUNDS');
  await expect(frame.getByTestId('publish-answer')).toContainText('Stored in REFUNDS as sequence 1');
  await page.goBack();
  await frame.getByRole('navigation', { name: 'Stream' }).getByRole('link', { name: 'Messages' }).click();
  await expect(frame.getByTestId('message-row')).toContainText('order 4711');
}

const isListening = (url: string) =>
  fetch(url).then(
    () => true,
    () => false,
  );

test('a tenant works in the host page, and nothing outlives SIGINT', { tag: '@verify' }, async ({ page }) => {
  const address = await start();
  const errors = hostErrors(page);
  await page.goto(address);
  await expectHostState(page, 'live');
  await expect(page).toHaveURL(/\/jetstream\/overview$/);
  await followLinksBothWays(page);
  await createPublishAndRead(page);

  await expectClean(page);
  await page.getByRole('button', { name: 'Dark' }).click();
  await expect(frameOf(page).locator('html')).toHaveAttribute('data-theme', 'dark');
  expect(errors).toEqual([]);

  const conclave = (await page.locator('conclave-console').getAttribute('src'))!;
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByRole('heading', { name: 'You have signed out' })).toBeVisible();
  await expect(frameOf(page).getByText('REFUNDS')).toHaveCount(0);
  expect(await page.evaluate(async () => (await fetch('/api/token', { method: 'POST' })).status)).toBe(401);

  const monitors = (await askDemo(1, { action: 'status' }, demos)).text.match(/http:\S+/g) ?? [];
  const all = [address, conclave, ...monitors];
  expect(await Promise.all(all.map(isListening))).toEqual(Array<boolean>(7).fill(true));
  example.kill('SIGINT');
  expect(await ended).toEqual([0, null]);
  expect(await Promise.all(all.map(isListening))).not.toContain(true);
});

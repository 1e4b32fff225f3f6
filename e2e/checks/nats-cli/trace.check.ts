/** Traces beside `nats trace`, for a tenant, and with a server that is too old for them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { hashToken, newToken } from '#service/access/credentials.ts';
import { openDemo } from '#e2e/support/console.ts';
import { bearer } from '#e2e/support/frame-tokens.ts';
import { openFromPalette } from '#e2e/support/live-subjects.ts';
import { addConnection } from '#e2e/support/login.ts';
import { visit } from '#e2e/support/operations.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { openSocket } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startTraceWorld, subscribers, type TraceWorld } from '#e2e/support/trace-world.ts';
import { natsAs } from './parity/cli.ts';
import { startOldLeaf } from './old-leaf.ts';
import { drawnSteps, printedSteps } from './trace-steps.ts';

let world: TraceWorld;

test.beforeAll(async () => {
  world = await startTraceWorld();
  const nats = await natsAs(world.cluster, 'app');
  const reached = async () => [...(await nats.lines('trace', 'till.eu')), ...(await nats.lines('trace', 'quote'))];
  for (const [, , name] of subscribers) await expect.poll(async () => (await reached()).join()).toContain(name);
});
test.afterAll(() => world.dispose());

async function trace(page: Page, subject: string) {
  await page.getByRole('textbox', { name: 'Subject' }).fill(subject);
  await page.getByRole('button', { name: 'Trace', exact: true }).click();
}

async function openTracing(page: Page) {
  await openFromPalette(page, 'trace', 'Trace a subject');
  await page.getByRole('combobox', { name: 'Account' }).selectOption('APP');
}

/** Returns the kinds of steps that were drawn. */
async function expectAsPrinted(page: Page, subject: string) {
  await trace(page, subject);
  await expect(page.getByRole('heading', { name: `The way of ${subject}` })).toBeVisible();
  await expect(page.getByTestId('trace')).toHaveAttribute('data-whole', 'true');
  const entry = await page.getByTestId('trace-stop').first().getAttribute('data-server');
  const nats = await natsAs(world.cluster, 'app', world.cluster.server(entry!));
  const drawn = await drawnSteps(page);
  expect(drawn).toEqual(printedSteps(await nats.lines('trace', subject)));
  return page.getByTestId('trace-step').evaluateAll((steps) => steps.map(({ dataset }) => dataset['kind']));
}

async function expectNothingArrived() {
  const [stream] = await (await natsAs(world.cluster, 'app')).streams();
  expect([stream?.config.name, stream?.state.last_seq, await world.delivered()]).toEqual(['SALES', 0, []]);
}

function serve(...args: string[]) {
  const { admin: login, app } = world.cluster.logins;
  return startService({ urls: [clientUrl(world.cluster.server('n1-c2'))], login, accounts: [app], args });
}

async function openService(page: Page) {
  await page.goto((await serve()).address);
  await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', { timeout: 60_000 });
  await openTracing(page);
}

async function openAlone(page: Page) {
  await openDemo(page, world);
  await openTracing(page);
  await addConnection(page, 'APP', world.cluster.logins.app);
}

for (const [mode, open] of [
  ['through the service', openService],
  ['without the service', openAlone],
] as const)
  test(`${mode}, a trace agrees with nats trace, and nothing is stored or delivered`, async ({ page }) => {
    await open(page);
    expect(await expectAsPrinted(page, 'till.eu')).toEqual(
      expect.arrayContaining(['mapping', 'route', 'gateway', 'leaf', 'streamImport', 'stream', 'client']),
    );
    expect(await expectAsPrinted(page, 'quote')).toEqual(expect.arrayContaining(['serviceImport', 'client']));
    await expectNothingArrived();
  });

test('a tenant’s trace names nothing of another account', async () => {
  const [token, file] = [newToken(), join(world.cluster.dir, 'tokens')];
  writeFileSync(file, `tess:operator@APP:${hashToken(token)}\n`, { mode: 0o600 });
  const service = await serve('--auth-tokens', file);
  const { messages } = await openSocket(service, bearer(token), 'unknown');
  const { build } = await waitFor(() => messages.find((message) => message.type === 'hello'), { what: 'hello' });
  const tenant = await visit(service, bearer(token), build);
  await tenant.watch('streams');
  await expect.poll(() => JSON.stringify(tenant.rows('streams'))).toContain('SALES');
  const traced = (subject: string) =>
    tenant.value('accountQuery', { name: 'trace', args: { account: 'APP', subject } });
  const shown = JSON.stringify(await Promise.all(['till.eu', 'till.us', 'quote'].map(traced)));
  for (const own of ['SALES', 'shop-display', 'loyalty', 'fraud-check']) expect(shown).toContain(own);
  expect(shown).not.toMatch(/ORDERS|LEDGER|bookkeeping|shop\.sales|tax/);
});

test('a trace ends before a leaf node on 2.10, which gets nothing', async ({ page }) => {
  await openService(page);
  const leaf = await startOldLeaf(world.cluster, 'old-till', 'sales.>');
  afterServices(leaf.stop);
  await expect(async () => {
    await trace(page, 'till.eu');
    const step = page.getByTestId('trace-step').filter({ hasText: 'old-till' });
    await expect(step).toContainText('remote does not support message tracing', { timeout: 4000 });
  }).toPass({ timeout: 30_000 });
  expect(await leaf.received()).toBe(0);
  await expectNothingArrived();
});

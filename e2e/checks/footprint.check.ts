import type { Page } from '@playwright/test';
import { AckPolicy, StorageType, type NatsConnection } from 'nats.ws';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { goTo } from '#e2e/support/console.ts';
import { logIn } from '#e2e/support/login.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';

const minutes = Number(process.env['CONCLAVE_FOOTPRINT_MINUTES'] ?? 10);
const [kib, minute] = [1024, 60_000];
const limit = 64 * kib;
const names = Array.from({ length: 40 }, (_, n) => `S${String(n).padStart(2, '0')}`);
const consumers = ['A', 'B', 'C'];

const login = (user: string) => ({ user, password: 'p' });
const text = `accounts {
  "$SYS" { users: [ { user: admin, password: p } ] }
  APP {
    jetstream {
      max_memory: 64MB, max_file: 1GB, max_streams: 100, max_consumers: 300, max_ack_pending: 1000,
      memory_max_stream_bytes: 8MB, disk_max_stream_bytes: 16MB, max_bytes_required: true
    }
    limits { max_connections: 10, max_subscriptions: 10, max_payload: 65536, max_leafnodes: 1 }
    users: [ { user: app, password: p } ]
  }
}`;

/** Half of the streams have three replicas. All are written to and consumed, so that old reports are outdated. */
async function fill(app: NatsConnection) {
  const manager = await app.jetstreamManager();
  for (const [index, name] of names.entries()) {
    const replicas = index % 2 === 0 ? 3 : 1;
    await manager.streams.add({ name, num_replicas: replicas, max_bytes: 1024 * kib, storage: StorageType.File });
    for (const durable of consumers)
      await manager.consumers.add(name, {
        durable_name: durable,
        ack_policy: AckPolicy.Explicit,
        max_ack_pending: 100,
      });
  }
  await manager.streams.add({ name: 'EVENTS', subjects: ['$JS.EVENT.ADVISORY.>'], max_bytes: 16 * kib * kib });
}

/** Uses no request that causes an advisory. */
async function work(app: NatsConnection, until: number) {
  for (let turn = 0; Date.now() < until; turn += 1) {
    const name = names[turn % names.length]!;
    await app.jetstream().publish(name, new Uint8Array(100));
    for (const durable of consumers) {
      const reply = app.request(`$JS.API.CONSUMER.MSG.NEXT.${name}.${durable}`, '1', { noMux: true, timeout: 5000 });
      (await reply).respond('+ACK');
    }
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
}

/** What the stream holds, each with the time of the server and the size that counts towards `max_bytes`. */
async function storedIn(app: NatsConnection) {
  const { streams } = await app.jetstreamManager({ checkAPI: false });
  const { state } = await streams.info('EVENTS');
  const all: { at: number; bytes: number }[] = [];
  for (let seq = 1; seq <= state.last_seq; seq += 1) {
    const { time, data, subject } = await streams.getMessage('EVENTS', { seq });
    all.push({ at: time.getTime(), bytes: 30 + subject.length + data.length });
  }
  expect(all.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(state.bytes);
  return all;
}

const codesOn = (page: Page) =>
  page
    .locator('[data-testid="finding"], [data-testid="resolved-incident"]')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('data-code')));

let world: World;
test.beforeAll(async () => {
  const accounts = { text, logins: { admin: login('admin'), app: login('app') } } as Accounts;
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false, accounts });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

test('an open page adds at most 64 KiB a minute to a stream of advisories, in an account with every limit', async ({
  page,
}) => {
  test.setTimeout((minutes + 5) * minute);
  const app = await connectAs(world.cluster, 'app');
  await fill(app);
  const begun = Date.now();
  const until = begun + minutes * minute;
  const working = work(app, until);
  await logIn(page, world, { kind: 'password', ...login('app') });
  await goTo(page, 'streams');
  await expect(page.getByText('41 streams')).toBeVisible();
  await expect(page.getByText('EVENTS stores every API response, so')).toBeVisible();

  // Resolved incidents stay on the overview, so it need not be open all the time.
  const tour = ['streams', 'consumers', 'streams/APP/S00', 'accounts', 'activity', 'overview'];
  const raised = new Set<string | null>();
  for (const place of tour) {
    await goTo(page, place);
    const leaveAt = Math.min(until, Date.now() + (minutes * minute) / tour.length);
    await new Promise((resolve) => setTimeout(resolve, leaveAt - Date.now()));
    await goTo(page, 'overview');
    await expect(page.locator('[data-testid="finding"][data-code="pollsSlowed"]')).toBeVisible();
    for (const code of await codesOn(page)) raised.add(code);
  }
  await working;

  const stored = (await storedIn(app)).filter(({ at }) => at >= begun && at <= until);
  const from = (start: number, span: number) =>
    stored.reduce((sum, { at, bytes }) => sum + (at >= start && at < start + span ? bytes : 0), 0);
  const [total, busiest] = [from(begun, Infinity), Math.max(...stored.map(({ at }) => from(at, minute)))];
  const each = Array.from({ length: minutes }, (_, n) => Math.round(from(begun + n * minute, minute) / kib));
  console.log(
    `${minutes} min: ${total} bytes stored, ${busiest} in the busiest 60 s. KiB by minute: ${each.join(' ')}`,
  );
  console.log(`Findings: ${[...raised].join(', ')}. ${await page.getByText(/^Streams are up to/).innerText()}`);
  expect([...raised]).toEqual(['pollsSlowed']);
  expect(busiest).toBeLessThanOrEqual(limit);
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', '41');
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'ok');
  await goTo(page, 'consumers');
  await expect(page.getByTestId('consumer-count')).toHaveAttribute('data-count', '120');

  await goTo(page, 'streams/APP/S02');
  await chooseAction(page, 'Step down leader…');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: /^Step down n\d/ }).click();
  await expect(dialog.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Allow 1.*MiB a minute/ }).click();
  await expect(page.getByRole('button', { name: 'Poll slowly again' })).toBeVisible();
  await app.close();
});

/** The built service between real servers and a real Alertmanager, judged by what that tells a pager. */
import { readFileSync, writeFileSync } from 'node:fs';
import { test as base, expect } from '@playwright/test';
import { startAlertmanager } from '#scripts/alertmanager/server.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService } from '#scripts/service/process.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';

interface Alerting {
  readonly cluster: Cluster;
  readonly alertmanager: Awaited<ReturnType<typeof startAlertmanager>>;
  /** The statuses of the notifications, each once: a restart may make Alertmanager repeat one. */
  readonly paged: () => readonly string[];
  /** Starts the service with its clock ahead by this many ms. */
  readonly serve: (ahead: number) => ReturnType<typeof launchService>;
}

const day = 86_400_000;

const test = base.extend<{ alerting: Alerting }>({
  alerting: async ({}, provide, info) => {
    const { path: binary } = await ensureNatsServer({ line: newestLine });
    const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    const pager = await startReceiver();
    const alertmanager = await startAlertmanager(info.outputPath('alertmanager'), pager.url);
    const { user, password } = cluster.logins.admin;
    const services: Awaited<ReturnType<Alerting['serve']>>[] = [];
    const serve = async (ahead: number) => {
      const clock = `const { now } = Date; Date.now = () => now() + ${ahead};`;
      const env = {
        NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(clock)}`,
        NATS_PASSWORD: password,
        CONCLAVE_WEBHOOK_URL: alertmanager.url,
      };
      const args = [
        `--server=nats://127.0.0.1:${cluster.server('n1').clientPort}`,
        `--user=${user}`,
        `--state=${info.outputPath('state')}`,
        '--port=0',
        '--webhook-format=alertmanager',
      ];
      const service = await launchService(args, { env });
      services.push(service);
      return service;
    };
    const paged = () => [...new Set(pager.accepted().map(({ status }) => status))];
    await provide({ cluster, alertmanager, serve, paged });
    await Promise.all(services.map((service) => service.stop()));
    await Promise.all([alertmanager.dispose(), pager.close(), cluster.dispose()]);
  },
});

test.describe.configure({ mode: 'parallel', timeout: 480_000 });

async function fire({ cluster, paged }: Alerting) {
  await cluster.kill('n3');
  await expect.poll(paged, { timeout: 60_000 }).toEqual(['firing']);
}

async function end({ cluster, paged, alertmanager }: Alerting) {
  await cluster.start('n3');
  await expect.poll(paged, { timeout: 150_000 }).toEqual(['firing', 'resolved']);
  expect(await alertmanager.alerts()).toEqual([]);
}

test('our clock 5 s behind, and Alertmanager restarted', async ({ alerting }) => {
  const labels = async () => (await alerting.alertmanager.alerts()).map((alert) => alert.labels);
  await alerting.serve(-5000);
  await fire(alerting);
  const before = await labels();
  await alerting.alertmanager.restart();
  await expect.poll(labels, { timeout: 75_000 }).toEqual(before);
  await end(alerting);
});

test('our clock 5 s ahead, and an alert that an older version left open for 30 days', async ({ alerting }, info) => {
  const { url, alerts } = alerting.alertmanager;
  const older = await alerting.serve(5000);
  await fire(alerting);
  await older.stop();
  const endsAt = new Date(Date.now() + 30 * day).toISOString();
  const body = JSON.stringify((await alerts()).map(({ labels, startsAt }) => ({ labels, startsAt, endsAt })));
  await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  expect(await alerts()).toMatchObject([{ endsAt }]);
  const file = info.outputPath('state/webhook.json');
  const newerFields = ['told', 'isAddition', 'unseenSince', 'ends'];
  const stored: unknown = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(
    file,
    JSON.stringify(stored, (key, value: unknown) => (newerFields.includes(key) ? undefined : value)),
  );

  await alerting.serve(5000);
  await end(alerting);
});

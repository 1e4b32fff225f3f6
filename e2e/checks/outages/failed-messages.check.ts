import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import type { FailureFilter, FailureListing, FailurePreviews } from '#domain/failures/listing.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { failureQuery } from '#testing/engine/failing.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { visit, type Visitor } from '#e2e/support/operations.ts';
import { afterServices, clientUrl } from '#e2e/support/service.ts';
import { buildOf, signIn } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';

const failures = 100_000;
const stream = '\nAPP\nORDERS';
const patience = { timeoutMs: 300_000 };
const memoryLimitMiB = 300;

const list = (page: Visitor, filter: Partial<FailureFilter> = {}) =>
  page.value<FailureListing>('listFailures', failureQuery(filter));

/** What a page asks for when its list opens. */
async function openList(page: Visitor) {
  const { total, rows } = await list(page);
  const refs = rows.map(({ account, id }) => ({ account, id }));
  const { previews } = await page.value<FailurePreviews>('previewFailures', refs);
  expect([total, previews.length]).toEqual([failures, 100]);
}

const peakMiB = (pid: number) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

test('a burst of 100,000 failures is counted, listed and kept, and survives a kill', async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await createStream(cluster, { name: 'ORDERS', subjects: ['orders.>'] });
  const app = await connectAs(cluster, 'app');
  const publish = (n: number) =>
    app.jetstream().publish(`orders.private${n % 50}`, `private ${n}.`.padEnd(200), retryingPublishOptions);
  for (let sent = 0; sent < failures; sent += 1000)
    await Promise.all(Array.from({ length: 1000 }, (_, index) => publish(sent + index)));

  const folder = join(cluster.dir, 'service');
  async function start() {
    const users = { login: cluster.logins.admin, accounts: [cluster.logins.app] };
    const service = await serveCluster({
      folder,
      urls: cluster.servers.map(clientUrl),
      ...users,
      pages: demoBuild.directory,
    });
    afterServices(() => service.stop());
    await waitFor(() => service.output().includes('Signed in to the account'), { what: 'the account' });
    const headers = await signIn(service, service.address);
    return { service, page: await visit(service, headers, await buildOf(service, headers)) };
  }
  const { service, page } = await start();
  for (const topic of ['advisoryCoverage', 'activity', 'incidents'] as const) await page.watch(topic);
  const isHeard = ({ account, state }: AdvisoryCoverage) => account === 'APP' && state === 'received';
  await waitFor(() => page.rows<AdvisoryCoverage>('advisoryCoverage').some(isHeard), { what: 'advisories' });

  // A worker that hangs: it gets all messages at once, and all time out together.
  app.subscribe('deliver', { callback: () => undefined });
  const limits = { ack_policy: 'explicit', ack_wait: 5e9, max_deliver: 1, max_ack_pending: -1 };
  const config = { durable_name: 'worker', deliver_subject: 'deliver', ...limits };
  await askApp(cluster, 'CONSUMER.DURABLE.CREATE.ORDERS.worker', { stream_name: 'ORDERS', config });
  await waitFor(async () => (await list(page)).total === failures, { what: 'all', intervalMs: 100, ...patience });
  await openList(page);
  const events = page.rows<ActivityRow>('activity');
  expect(events.findLast(({ kind }) => kind === 'maxDeliveries')?.times).toBe(failures);
  expect(events.filter(({ kind }) => kind === 'silence' || kind === 'flood')).toEqual([]);
  expect((await list(page)).gaps).toEqual([]);

  const limitsOfCopies = { maxAge: 0, maxBytes: 2 ** 28 };
  expect(await page.value('keepFailures', { stream, limits: limitsOfCopies })).toEqual({ kind: 'done' });
  const areKept = async () =>
    ((await askApp(cluster, 'STREAM.INFO.FAILED_ORDERS')).state as { messages: number }).messages === failures;
  await waitFor(areKept, { what: 'the copies', intervalMs: 500, ...patience });
  const dismissal = { filter: failureQuery({}).filter, only: null, until: Date.now(), isDismissed: true };
  await page.value('dismissFailures', dismissal);
  const history = join(folder, 'state', 'history');
  const journal = join(
    history,
    readdirSync(history).find((file) => file.endsWith('.failures.jsonl'))!,
  );
  const saved = () => new Set(readFileSync(journal, 'utf8').match(/"id":\d+(?=.*"isDismissed")/g)).size;
  await waitFor(() => saved() === failures, { what: 'the journal', intervalMs: 1000 });
  expect.soft(peakMiB(service.pid)).toBeLessThanOrEqual(memoryLimitMiB);

  const killedAt = Date.now();
  await service.stop('SIGKILL');
  const second = await start();
  await openList(second.page);
  const { states, gaps } = await list(second.page);
  expect(states.dismissed).toBe(failures);
  expect(gaps.map(({ from, to }) => from <= killedAt && to > killedAt)).toEqual([true]);
  expect.soft(peakMiB(second.service.pid)).toBeLessThanOrEqual(memoryLimitMiB);
  for (const file of readdirSync(history))
    expect(readFileSync(join(history, file)).includes('private'), file).toBe(false);
  expect(service.output() + second.service.output()).not.toContain('Internal error');
  await app.close();
});

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { runConclave } from '#scripts/service/process.ts';
import { createStream } from '#testing/account-api.ts';
import { churnStreams } from '#e2e/support/churn.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { startWorld } from '#e2e/support/world.ts';
import { serveForScripts } from '#e2e/support/scripted-service.ts';

const minutes = 2;

test.afterEach(() => stopServices());

test('a cluster stays healthy while a stream is created and deleted every 8 s', async () => {
  const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  afterServices(() => world.dispose());
  const { cluster } = world;
  await createStream(cluster, { name: 'STAYS', num_replicas: 3, max_bytes: 1e6 });
  // Without a user of the account, the service gets no advisory of a deletion.
  const { service, env, conclave } = await serveForScripts(cluster);
  await expect.poll(async () => (await conclave('check')).code, { timeout: 60_000 }).toBe(0);
  const app = await connectAs(cluster, 'app');
  afterServices(() => app.close());
  const stopChurn = churnStreams(app);
  const until = Date.now() + minutes * 60_000;

  /** Returns what it saw that was not good. */
  async function watch(pauseMs: number, look: () => Promise<string | null>) {
    const seen: (string | null)[] = [];
    while (Date.now() < until) {
      seen.push(await look());
      await sleep(pauseMs);
    }
    return seen.filter((one) => one !== null);
  }
  const headers = { authorization: `Bearer ${env.CONCLAVE_TOKEN}` };
  const { user, password } = cluster.logins.admin;
  const alone = ['check', '--server', `127.0.0.1:${cluster.server('n1').clientPort}`];
  const [command, verdicts, singleLooks] = await Promise.all([
    watch(3000, () => conclave('check').then(({ code, output }) => (code === 0 ? null : output))),
    // The command reads this verdict, which is cheap enough to be read between its runs.
    watch(100, async () => {
      const body = (await (await fetch(`${service.url}/api/v1/verdict`, { headers })).json()) as { status: string };
      return body.status === 'good' ? null : JSON.stringify(body);
    }),
    watch(3000, async () => {
      const { code, stdout } = await runConclave(alone, { env: { NATS_USER: user, NATS_PASSWORD: password } });
      return code === 0 ? null : stdout;
    }),
  ]);
  expect(await stopChurn()).toBeGreaterThan(minutes * 7);
  expect({ command, verdicts: verdicts.slice(0, 10), singleLooks }).toEqual({
    command: [],
    verdicts: [],
    singleLooks: [],
  });
});

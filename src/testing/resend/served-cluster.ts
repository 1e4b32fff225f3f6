import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { buildName, ensureBuild, serviceBuild } from '#scripts/setup/build.ts';
import { openServicePage } from '#testing/service-page.ts';
import { resendSteps, type CallOperation } from './resend-steps.ts';

export type ResendLab = Awaited<ReturnType<typeof startServedCluster>>;

/** Three servers, the built service with a user of the account `APP`, and a page's socket to that service. */
export async function startServedCluster(line: Line) {
  await ensureBuild(serviceBuild);
  const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
  await cluster.waitUntilHealthy();
  const folder = makeTemporaryFolder();
  const pages = join(folder, 'pages');
  mkdirSync(pages);
  writeFileSync(join(pages, 'index.html'), '<head>');
  // The service serves only pages that name its build.
  writeFileSync(join(pages, 'main.js'), buildName());
  const urls = cluster.servers.map(({ clientPort }) => `nats://127.0.0.1:${clientPort}`);
  const options = { folder, pages, urls, login: cluster.logins.admin, accounts: [cluster.logins.app] };

  async function launch() {
    const service = await serveCluster(options);
    const { url, code } = service;
    const { headers } = await fetch(`${url}/session`, { method: 'POST', body: code, headers: { origin: url } });
    const cookie = headers.get('set-cookie')?.split(';')[0] ?? '';
    const page = await openServicePage(`${url}/engine?build=${buildName()}`, { cookie }, () => undefined);
    const coverage = page.watch('advisoryCoverage');
    const isHeard = () => coverage().some(({ account, state }) => account === 'APP' && state === 'received');
    await waitFor(isHeard, { what: 'the advisories of the account', timeoutMs: 75_000 });
    return { service, page, runs: page.watch('runs'), streams: page.watch('streams') };
  }

  let running = await launch();
  const call: CallOperation = async (op, args) => {
    const response = (await running.page.request(op, args)) as { readonly ok: boolean; readonly value: never };
    if (!response.ok) throw new Error(JSON.stringify(response));
    return response.value;
  };
  return {
    cluster,
    call,
    ...resendSteps(call, 75_000),
    run: (id: string) => running.runs().find((run) => run.id === id),
    stream: (name: string) => running.streams().find((stream) => stream.name === name),
    watch: ((...args) => running.page.watch(...args)) as typeof running.page.watch,
    async killAndStartService() {
      await running.service.stop('SIGKILL');
      running = await launch();
    },
    async dispose() {
      await running.service.stop('SIGKILL');
      await cluster.dispose();
      rmSync(folder, { recursive: true });
    },
  };
}

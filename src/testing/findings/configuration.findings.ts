import { rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { expect, it, type TestContext } from 'vitest';
import { startCluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { isLossCode } from '#domain/cluster/losses/loss.ts';
import { statedTime } from '#testing/stated-times.ts';
import { Launcher } from './launcher.ts';
import { watchFindings } from './prove.ts';
import { workClient } from './work-client.ts';

const concurrently = { concurrent: true, timeout: 300_000 };
const findingsIn = (rows: readonly Incident[]) => rows.flatMap(({ findings }) => findings);

async function start(options: Omit<ClusterOptions, 'binary'>, onEnd: TestContext['onTestFinished']) {
  const dir = makeTemporaryFolder();
  const launcher = new Launcher(dir, (await ensureNatsServer({ line: '2.15' })).path);
  const cluster = await startCluster({ ...options, binary: launcher.binary });
  onEnd(async () => {
    await cluster.dispose();
    rmSync(dir, { recursive: true });
  });
  return { cluster, launcher };
}

it('a server that starts without its cluster block has lost nothing', concurrently, async (test) => {
  const names = ['n1', 'n2', 'n3'];
  const first = 'n1';
  const { cluster, launcher } = await start({ names }, test.onTestFinished);
  await cluster.waitUntilHealthy(60_000);
  const app = await workClient(cluster, 3);
  await app.stream('KEPT');
  await app.publish('KEPT', 30);
  await app.close();
  const { page, prove } = await watchFindings(cluster);
  test.onTestFinished(() => page.close());
  await page.watch('streams').until(([row]) => row?.state?.messages === 30 && row.config !== null, 'KEPT', 60_000);
  const losses = page.watch('losses');
  const restart = async (started: readonly string[], ...lines: string[]) => {
    launcher.set(first, ...lines);
    const running = cluster.servers.filter(({ state }) => state === 'running');
    await Promise.all(running.map(({ name }) => cluster.stop(name)));
    await Promise.all(started.map((name) => cluster.start(name)));
  };
  const finding = await prove({
    ...{ code: 'streamOffline', severity: 'P1', subject: 'KEPT' },
    cause: () => restart([first], `sed -i '/^cluster {/,/^}/d' "$config"`),
    repair: () => restart(names),
  });
  expect(finding.values).toEqual({ server: first, isReplicated: 1 });
  expect(losses.rows()).toEqual([]);
  const shown = page.messages.flatMap((one) => (one.type === 'patch' && one.topic === 'incidents' ? one.rows : []));
  expect(findingsIn(shown.map(({ row }) => row as Incident)).filter(({ code }) => isLossCode(code))).toEqual([]);
});

it('a gateway that has never connected', concurrently, async (test) => {
  const deaf = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => deaf.listen(0, '127.0.0.1', resolve));
  test.onTestFinished(() => void deaf.close());
  const url = `nats://127.0.0.1:${(deaf.address() as AddressInfo).port}`;
  const extraConfig = `gateway { name: C1, host: "127.0.0.1", port: -1, gateways: [{ name: FAR, url: "${url}" }] }`;
  const { cluster } = await start({ names: ['n1', 'n2', 'n3'], extraConfig }, test.onTestFinished);
  const { page, incidents } = await watchFindings(cluster, { thresholds: { 'restart-grace': 0 } });
  test.onTestFinished(() => page.close());
  const missing = (rows: readonly Incident[]) => findingsIn(rows).filter(({ code }) => code === 'gatewayMissing');
  const rows = await incidents.until((all) => missing(all).length > 0, 'the gateway', statedTime('gatewayMissing'));
  expect(missing(rows)).toMatchObject([{ values: { cluster: 'FAR', connected: 0 } }]);
});

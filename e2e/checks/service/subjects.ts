import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serveCluster, type ClusterService } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { test } from '#e2e/support/test.ts';

/** A service and the cluster that it is measured against. */
export interface Subject {
  readonly service: ClusterService;
  readonly servers: number;
  readonly streams: number;
  /** Requests from the service so far, as counted by the cluster. */
  requests(): Promise<number>;
  dispose(): Promise<void>;
}

/** A list whose subjects are disposed of after each test. */
export function subjectsOfEachTest(): Subject[] {
  const subjects: Subject[] = [];
  test.afterEach(async ({}, { status }) => {
    for (const subject of subjects.splice(0)) {
      if (status !== 'passed') console.log(subject.service.output().replace(/#code=\S+/, ''));
      await subject.dispose();
    }
  });
  return subjects;
}

/** Five real servers without a WebSocket listener, with the demo's streams and traffic. */
export async function realSubject(): Promise<Subject> {
  const { path } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary: path, websocket: false });
  const { streams } = await fillDemo(cluster);
  const traffic = await startTraffic(cluster);
  const { clientPort, monitorUrl } = cluster.servers[0]!;
  const service = await serveCluster({
    folder: join(cluster.dir, 'service'),
    urls: [`nats://127.0.0.1:${clientPort}`],
    login: cluster.logins.admin,
    pages: demoBuild.directory,
  });
  return {
    service,
    servers: cluster.servers.length,
    streams,
    async requests() {
      const response = await fetch(`${monitorUrl}/connz?acc=${encodeURIComponent('$SYS')}`);
      const { connections } = (await response.json()) as { connections: { name?: string; in_msgs: number }[] };
      return connections.find(({ name }) => name === 'conclave')!.in_msgs;
    },
    async dispose() {
      await service.stop();
      await traffic.stop();
      await cluster.dispose();
    },
  };
}

/** Nine simulated servers with 10,000 R3 streams, of which every fourth is written to each second. */
export async function largeSubject(): Promise<Subject> {
  const shape = { servers: 9, streams: 10_000 };
  const cluster = generateCluster({ ...shape, accounts: 20, r3Share: 1, consumersPerStream: 1 });
  const login = { user: 'admin', password: 'of-this-check' };
  const server = await startScriptedServer({ cluster, login });
  const busy = [...cluster.streams.values()].filter((_, index) => index % 4 === 0);
  const writing = setInterval(() => busy.forEach((stream) => (stream.lastSeq += 10)), 1000);
  const folder = mkdtempSync(join(tmpdir(), 'conclave-'));
  const service = await serveCluster({ folder, urls: server.urls, login, pages: demoBuild.directory });
  return {
    service,
    ...shape,
    requests: () => Promise.resolve(server.requests.length),
    async dispose() {
      clearInterval(writing);
      await service.stop();
      await server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

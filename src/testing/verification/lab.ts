import '#testing/engine/websocket.ts';
import { readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { headers } from 'nats.ws';
import { expect, onTestFinished } from 'vitest';
import { startCluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { VerificationModule } from '#engine/modules/verification/module.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import { runVerifyCommand } from '#service/verify-command.ts';
import { ReplicaLab, smallBlocks } from '#testing/findings/replica-lab.ts';
import { workClient } from '#testing/findings/work-client.ts';
import { served } from '#testing/levels/served.ts';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { valueOf } from '#testing/nats-home.ts';

const mark = (seq: number) => `<message ${seq}>`;

/** Each damages the folder of a stopped replica that `fill` has filled. */
export const damages = {
  byte(folder: string, seq = 77) {
    const file = blocksIn(folder).find((block) => readFileSync(block).includes(mark(seq)))!;
    const bytes = readFileSync(file);
    bytes[bytes.indexOf(mark(seq))] = 0;
    writeFileSync(file, bytes);
  },
  cut: (folder: string) => halve(join(folder, '2.blk')),
  /** Of the first record of a block. */
  length: (folder: string) => writeFileSync(join(folder, '2.blk'), Buffer.from([255, 255, 255]), { flag: 'r+' }),
  block: (folder: string) => rmSync(join(folder, '2.blk')),
};

const halve = (file: string) => truncateSync(file, Math.floor(statSync(file).size / 2) + 100);
const blocksIn = (folder: string) =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.blk') ? join(folder, name) : []));

/** Three servers until the test ends, and Conclave as an ordinary user of theirs. */
export async function verificationLab(line: Line, options: Partial<ClusterOptions> = {}) {
  const { path: binary } = await ensureNatsServer({ line });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], ...options });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy(60_000);
  const lab = new ReplicaLab(cluster);
  const app = await workClient(cluster, 3);
  onTestFinished(() => app.close());
  const server = `127.0.0.1:${cluster.server('n1').clientPort}`;
  const envOf = (user: 'app' | 'admin') => {
    const login = cluster.logins[user];
    return { NATS_USER: login.user, NATS_PASSWORD: login.password };
  };

  /** Also waits until the application's server knows the stream's subjects. */
  async function create(name: string, config: object = {}) {
    await lab.create(name, 3, null, config);
    const refused = headers();
    refused.set('Nats-Expected-Stream', 'another');
    await expect.poll(() => app.connection.request(`${name}.x`, '', { timeout: 2000, headers: refused })).toBeDefined();
  }

  /** 100 messages in four blocks. */
  async function fill(name: string, config: object = {}) {
    await create(name, { ...smallBlocks, ...config });
    for (let seq = 1; seq <= 100; seq += 1) await app.request(`${name}.x`, mark(seq).padEnd(1000, '.'));
  }

  async function flood(subjectOf: (at: number) => string, count: number, body: string) {
    for (let from = 0; from < count; from += 500) {
      const last = Math.min(count, from + 500) - 1;
      for (let at = from; at < last; at += 1) app.connection.publish(subjectOf(at), body);
      await app.request(subjectOf(last), body);
    }
  }

  async function whileStopped(name: string, act: (folderOf: (stream: string) => string) => void) {
    await cluster.stop(name);
    act((stream) => lab.blocks(name, stream));
    await cluster.start(name);
    await cluster.waitUntilHealthy(60_000);
  }

  async function command(streams: readonly string[], flags: ServiceFlags = {}, env = envOf('app')) {
    const { terminal, output } = recordingTerminal();
    const { signal } = new AbortController();
    const code = valueOf(await runVerifyCommand(streams, { server, ...flags }, { env, terminal, signal }));
    return { code, output: output() };
  }

  async function serve(flags: ServiceFlags = {}, user: 'app' | 'admin' = 'app') {
    const service = await served({ server, ...flags }, envOf(user));
    const module = service.holder.session!.modules!.get(VerificationModule);
    const verify = async (name: string, choices: Partial<Parameters<typeof module.verify>[1]> = {}) => {
      await expect.poll(() => service.stream(name)).toBeDefined();
      const { signal } = new AbortController();
      return module.verify(service.stream(name)!.key, { movesLeaders: false, rate: Infinity, signal, ...choices });
    };
    return { ...service, module, verify };
  }

  async function stateOf(name: string) {
    return ((await lab.api(`STREAM.INFO.${name}`)) as { state: { messages: number; consumer_count: number } }).state;
  }

  return { cluster, lab, app, server, envOf, create, fill, flood, whileStopped, command, serve, stateOf };
}

/** A cluster on which cases are set up, judged and cleared away. */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Accounts, Login } from '#scripts/cluster/accounts.ts';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { ReplicaLab } from '#testing/findings/replica-lab.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { afterServices } from '#e2e/support/service.ts';
import { harmedByFault, type StopCase } from './cases.ts';

const filled = 10;
const bodyOf = (seq: number) => `<message ${seq}>`;
const tagOf = (servers: readonly string[]) => `on-${servers.join('')}`;

/** Each subset of the servers has a tag, so that a case decides where its streams are. */
function tagsOf(names: readonly string[]) {
  const subsets = names.reduce<string[][]>((all, name) => [...all, ...all.map((one) => [...one, name])], [[]]);
  return Object.fromEntries(names.map((name) => [name, subsets.filter((one) => one.includes(name)).map(tagOf)]));
}

/** The system account imports nothing. */
function separateAccounts() {
  const [admin, app] = ['admin', 'app'].map((user) => ({ user, password: randomUUID() })) as [Login, Login];
  const users = ({ user, password }: Login) => `users: [{ user: ${user}, password: "${password}" }]`;
  const text = `accounts { SYS { ${users(admin)} }, APP { jetstream: enabled, ${users(app)} } }\nsystem_account: SYS\n`;
  return { text, logins: { admin, app } } as Accounts;
}

export async function stopLab(line: Line, names: readonly string[], hasAccess: boolean) {
  const { path: binary } = await ensureNatsServer({ line });
  const cluster = await startCluster({
    binary,
    accounts: hasAccess ? 'demo' : separateAccounts(),
    names: [...names],
    tags: tagsOf(names),
    separateRoutes: true,
  });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy(60_000);
  const replicas = new ReplicaLab(cluster);
  const app = await connectAs(cluster, 'app', [cluster.server('n1')]);
  afterServices(() => app.close());

  // Without access, Conclave hears of no deletion. If half of a server's streams vanish soon after its start, it reports a loss.
  const lasting = Array.from({ length: hasAccess ? 0 : 8 }, (_, at) => `STAYS${at}`);
  for (const name of lasting) await replicas.create(name, 3);

  async function create(name: string, on: readonly string[]) {
    await replicas.create(name, on.length, tagOf(on));
    await replicas.api(`CONSUMER.CREATE.${name}.reader`, {
      stream_name: name,
      config: { durable_name: 'reader', ack_policy: 'explicit' },
    });
    for (let seq = 1; seq <= filled; seq += 1)
      await app.jetstream().publish(`${name}.x`, bodyOf(seq), { ...retryingPublishOptions, msgID: String(seq) });
  }

  /** Changes one byte of a message while the server is stopped. It returns as a follower. */
  async function damage(server: string, stream: string) {
    const folder = replicas.blocks(server, stream);
    const blocks = () =>
      readdirSync(folder)
        .filter((file) => file.endsWith('.blk'))
        .map((file) => join(folder, file));
    const holding = (seq: number) => blocks().find((file) => readFileSync(file).includes(bodyOf(seq)));
    await waitFor(() => holding(filled) !== undefined, { what: `${server} has stored ${stream}` });
    await cluster.stop(server);
    const file = holding(7)!;
    const bytes = readFileSync(file);
    bytes[bytes.indexOf(bodyOf(7))] = 0;
    writeFileSync(file, bytes);
    const other = cluster.servers.filter(({ name }) => name !== server);
    const client = await connectAs(cluster, 'app', other.slice(0, 1));
    const isLed = async (what: string) => {
      const info = (await client.request(`$JS.API.${what}`, '', { timeout: 1000 })).json<{
        cluster?: { leader?: string };
      }>();
      return info.cluster?.leader !== undefined && info.cluster.leader !== server;
    };
    const areLed = async () => (await isLed(`STREAM.INFO.${stream}`)) && isLed(`CONSUMER.INFO.${stream}.reader`);
    await waitFor(areLed, { what: `others lead ${stream}`, timeoutMs: 60_000 }).finally(() => client.close());
    await cluster.start(server);
    await cluster.waitUntilHealthy(60_000);
  }

  /** A message is sent into the stalled route, because nobody can tell a stalled route from an idle one before that. */
  async function stallRoute(from: string, to: string) {
    const [sender, receiver] = await Promise.all(
      [from, to].map((name) => connectAs(cluster, 'app', [cluster.server(name)])),
    );
    receiver!.subscribe('across', { callback: (_, message) => void message.respond() });
    await waitFor(() => sender!.request('across').then(() => true), { what: `${from} reaches ${to}` });
    cluster.holdRoute(from, to);
    sender!.publish('across');
    await sender!.drain();
    await receiver!.close();
  }

  /** What does not work for the clients of the servers that are left. */
  async function harmAfterStop(one: StopCase): Promise<readonly string[]> {
    const running = cluster.servers.filter(({ state }) => state === 'running');
    const clients = await Promise.all(running.map((server) => connectAs(cluster, 'app', [server])));
    const excused = [...one.accepted, ...harmedByFault(one)];
    const fails = (what: string, attempt: () => Promise<unknown>) =>
      waitFor(() => attempt().then(() => true), { what, timeoutMs: 25_000, intervalMs: 300 }).then(
        () => [],
        (error: unknown) => [String(error)],
      );
    const [first] = clients;
    const manager = await first!.jetstreamManager({ checkAPI: false, timeout: 2000 });

    async function harmOf(name: string) {
      const stored = await Promise.all(
        clients.map((client, at) =>
          fails(`${name} stores through ${running[at]!.name}`, () =>
            client.jetstream().publish(`${name}.x`, 'new', { msgID: `new ${at}`, timeout: 2000 }),
          ),
        ),
      );
      if (stored.flat().length > 0) return stored.flat();
      const sequences = Array.from({ length: filled + clients.length }, (_, at) => at + 1);
      const read = fails(`each message of ${name} can be read`, () =>
        Promise.all(sequences.map((seq) => manager.streams.getMessage(name, { seq }))),
      );
      const missing = new Set(sequences);
      const delivered = fails(`${name} delivers each message`, async () => {
        const reader = await first!.jetstream({ timeout: 2000 }).consumers.get(name, 'reader');
        for await (const message of await reader.fetch({ max_messages: missing.size, expires: 2000 }))
          missing.delete(message.seq);
        if (missing.size > 0) throw new Error(`not delivered: ${[...missing].join(', ')}`);
      });
      return (await Promise.all([read, delivered])).flat();
    }

    const ofMeta = fails('the meta group responds', () => manager.streams.names().next());
    const harm = await Promise.all([
      ofMeta,
      ...Object.keys(one.streams)
        .filter((name) => !excused.includes(name))
        .map(harmOf),
    ]);
    await Promise.all(clients.map((client) => client.close()));
    return harm.flat();
  }

  /** Ends the fault, and starts what is stopped. */
  async function heal({ fault }: StopCase) {
    if (fault.kind === 'cut') cluster.joinRoute(...fault.ends);
    if (fault.kind === 'held') cluster.releaseRoute(...fault.ends);
    if (fault.kind === 'frozen') await cluster.thaw(fault.server);
    for (const { name, state } of cluster.servers) if (state === 'stopped') await cluster.start(name);
    await cluster.waitForMetaLeader(60_000);
  }

  async function deleteStreams({ number }: StopCase) {
    const isEmpty = async () => {
      const { streams } = (await replicas.api('STREAM.NAMES')) as { streams: string[] | null };
      const left = (streams ?? []).filter((name) => !lasting.includes(name));
      await Promise.all(left.map((name) => app.request(`$JS.API.STREAM.DELETE.${name}`, '', { timeout: 3000 })));
      return left.length === 0;
    };
    await waitFor(isEmpty, { what: `the streams of case ${number} are deleted`, timeoutMs: 60_000 });
    await cluster.waitUntilHealthy(90_000);
  }

  return { hasAccess, cluster, app, replicas, create, damage, stallRoute, harmAfterStop, heal, deleteStreams };
}

import { expect, it, onTestFinished, vi } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { serveCluster, startByFlags } from '#testing/monitored-cluster.ts';
import { natsHome } from '#testing/nats-home.ts';

type Served = Awaited<ReturnType<typeof serveCluster>>;

const soon = <Value>(read: () => Value) => expect.poll(read, { timeout: 40_000 });
const presences = ({ servers }: Served) => soon(() => servers().map(({ presence }) => presence.kind));
const commandsOf = ({ holder }: Served) => holder.session?.modules?.get(ActionsModule).commands();
const allAnswer = ['answering', 'answering', 'answering'];

/** Without what depends on the moment of the poll. */
function steady({ holder, servers }: Served): unknown {
  const { streams, metas } = holder.view?.model ?? {};
  const moving = /^(at|asOf|age|since|lastSeen|responseTime|load|messageRate|apiTotal|apiErrors|.*(At|Since))$/;
  const text = JSON.stringify({ servers: servers(), streams, metas }, (key, value: unknown) => {
    if (moving.test(key)) return undefined;
    if (value instanceof Map) return [...value];
    return typeof value === 'bigint' ? String(value) : value;
  });
  return JSON.parse(text);
}

describeLines('2.10')('the monitoring ports of %s', (line) => {
  const byFlags = async (count: number) => startByFlags((await ensureNatsServer({ line })).path, count);

  it('follow servers that are killed, restarted and frozen', async () => {
    const cluster = await byFlags(3);
    const served = await serveCluster({ server: cluster.server, monitor: cluster.monitors });
    expect(served.holder.status.identity).toMatchObject({ role: 'monitor', user: null, missing: [], readOnly: false });
    expect((await commandsOf(served))?.accounts.connections()).toMatchObject([{ name: '$G' }]);
    await presences(served).toEqual(allAnswer);
    const before = served.servers()[0]?.id;
    await cluster.signal(1, 'SIGKILL');
    await presences(served).toEqual(['silent', 'answering', 'answering']);
    await cluster.start(1);
    await presences(served).toEqual(allAnswer);
    expect(served.servers()[0]?.id).not.toBe(before);
    await cluster.signal(2, 'SIGSTOP');
    await presences(served).toEqual(['answering', 'silent', 'answering']);
    await cluster.signal(2, 'SIGCONT');
    await presences(served).toEqual(allAnswer);
    expect(served.holder.status.traffic.undecodable).toBe(0);
    expect(served.output()).not.toMatch(/balanced|Internal/);
  });

  it('are read-only without a user, and outlast the only server', async () => {
    const cluster = await byFlags(1);
    const served = await serveCluster({ monitor: cluster.monitors });
    expect(await commandsOf(served)).toBeNull();
    await cluster.signal(1, 'SIGKILL');
    await presences(served).toEqual(['unknown']);
    await cluster.start(1);
    await presences(served).toEqual(['answering']);
  });

  it('refuse a namesake and a client port, and name a server that was left out', async () => {
    const [own, other] = await Promise.all([byFlags(3), byFlags(3)]);
    const { server } = own;
    const mixed = [...own.monitors.slice(0, 2), ...other.monitors.slice(2)];
    for (const flags of [{ server, monitor: other.monitors }, { server, monitor: mixed }, { monitor: mixed }])
      expect((await serveCluster(flags)).failure).toContain('no route or gateway to this cluster');
    expect((await serveCluster({ monitor: [server] })).failure).toContain('a port for NATS clients');
    const partial = await serveCluster({ server, monitor: own.monitors.slice(1) });
    expect(partial.output()).toMatch(/was given: n1\..*Signed in to the account \$G/s);
  });

  it("give the system user's model, and are not used by that user", async () => {
    const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, websocket: false });
    onTestFinished(() => cluster.dispose());
    const { clientPort } = cluster.server(await cluster.waitForMetaLeader());
    const ask = (subject: string, body: object) => soon(() => request(clientPort, cluster.logins.app, subject, body));
    await ask('$JS.API.STREAM.CREATE.A', { name: 'A', num_replicas: 3 }).toHaveProperty('created');
    await ask('$JS.API.CONSUMER.CREATE.A.c', { stream_name: 'A', config: { durable_name: 'c' } }).toHaveProperty(
      'created',
    );
    await ask('A', {}).toHaveProperty('seq');
    const { env, context } = natsHome();
    const monitor = cluster.servers.map(({ monitorUrl }) => monitorUrl.replace('127.0.0.1', 'localhost'));
    const serveAs = (name: 'admin' | 'app') => {
      context(name, { url: `127.0.0.1:${clientPort}`, ...cluster.logins[name] });
      return serveCluster({ context: [name], monitor }, env);
    };
    const [system, ports] = await Promise.all([serveAs('admin'), serveAs('app')]);
    expect(system.output()).toContain('--monitor is not needed');
    expect(system.holder.status.identity?.role).toBe('system');
    expect(ports.holder.status.identity).toMatchObject({ role: 'monitor', user: cluster.logins.app.user });
    await soon(() => [...(system.holder.view?.model.streams.values() ?? [])][0]?.config).toBeTruthy();
    await vi.waitFor(() => expect(steady(ports)).toEqual(steady(system)), 20_000);
  });
});

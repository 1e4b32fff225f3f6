import { expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { serveCluster } from '#testing/monitored-cluster.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers, type BareServer } from '#testing/recipes/servers.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { served } from './served.ts';

const at = ({ place }: BareServer) => ({ server: `127.0.0.1:${place.ports.client}` });
const as = (user: string) => ({ NATS_USER: user, NATS_PASSWORD: 'p' });
const only = (user: string, subjects: string) =>
  `{ user: ${user}, password: p, permissions: { publish: ${JSON.stringify(subjects.split(' '))}, subscribe: "_INBOX.>" } }`;
const accounts = `accounts {
  A { jetstream: enabled, exports: [ { service: "$JS.API.>", response_type: stream } ],
      users: [ { user: a, password: p }, ${only('lister', '$JS.API.STREAM.LIST')}, ${only('writer', '$SYS.REQ.USER.INFO $JS.API.INFO')} ] }
  B { users: [ { user: b, password: p } ], imports: [ { service: { account: A, subject: "$JS.API.>" }, to: "JS.A.API.>" } ] }
}`;

describeLines(
  '2.9',
  '2.10',
  '2.12',
)('an ordinary user on %s', (line) => {
  it('sees all pages of a bare server, changes it, and follows it through a restart under a new name', async () => {
    const [server] = await bareServers(line, 1);
    const flags = server.flags.filter((flag) => flag !== '-n' && flag !== 'n1');
    await server.start(null, flags);
    const ask = await clientOf(server, {});
    for (let n = 0; n < 260; n += 1) await ask(`$JS.API.STREAM.CREATE.S${n}`, { name: `S${n}`, storage: 'memory' });
    const { model, stream, create, run, plan, codes } = await served(at(server));
    await expect.poll(() => model().summary).toMatchObject({ mark: 'ok', streams: 260, servers: 1 });
    await create({ name: 'KEPT' });
    await run({
      kind: 'consumerCreate',
      stream: stream('KEPT')!.key,
      config: '{"durable_name":"C","ack_policy":"explicit"}',
    });
    await run({ kind: 'streamDelete', stream: stream('S0')!.key });
    expect([stream('S0'), model().consumers.size]).toEqual([undefined, 1]);
    const [name] = model().servers.keys();
    expect((await plan({ kind: 'serverReload', server: name! })).permit).toMatchObject({ reason: 'needsSystemUser' });

    await server.start(null, flags);
    await expect.poll(() => model().servers.has(name!)).toBe(false);
    await expect.poll(() => model().summary).toMatchObject({ mark: 'ok', streams: 1, servers: 1 });
    expect(codes()).toEqual([]);
  });

  it('needs nothing but STREAM.LIST, also under a prefix, and is told if it lacks that', async () => {
    const [server] = await bareServers(line, 1);
    await server.start(server.config(accounts));
    await (await served(at(server), as('a'))).create({ name: 'S' });
    const prefixed = await served({ ...at(server), 'js-api-prefix': 'JS.A.API' }, as('b'));
    await prefixed.create({ name: 'T' });
    for (const { model } of [prefixed, await served(at(server), as('lister'))])
      await expect.poll(() => model().summary).toMatchObject({ mark: 'ok', streams: 2 });
    await prefixed.run({ kind: 'consumerCreate', stream: prefixed.stream('T')!.key, config: '{"durable_name":"C"}' });
    const { model } = await served(at(server), as('lister'));
    await expect.poll(() => model().summary).toMatchObject({ mark: 'unknown', listing: { silentConsumers: 1 } });
    expect((await serveCluster(at(server), as('writer'))).failure).toContain('$JS.API.STREAM.LIST');
    expect((await serveCluster(at(server), as('b'))).failure).toContain('JetStream is not available');
  });

  it('reaches another domain through a leaf node', async () => {
    const [[hub], [leaf]] = [await bareServers(line, 1), await bareServers(line, 1)];
    const link = `127.0.0.1:${hub.place.ports.route}`;
    const inDomain = (server: BareServer, domain: string, text: string) =>
      server.start(server.config(text).replace('n1', domain).replace('jetstream {', `jetstream { domain: ${domain},`));
    await inDomain(hub, 'hub', `leafnodes { listen: "${link}" }`);
    await inDomain(leaf, 'edge', `leafnodes { remotes: [ { url: "nats://${link}" } ] }`);
    const ask = await clientOf(hub, {});
    await expect.poll(() => ask('$JS.edge.API.STREAM.CREATE.FAR', { name: 'FAR' }, 500)).toHaveProperty('config');
    const { model, stream, create } = await served({ ...at(hub), 'js-domain': 'edge' });
    await create({ name: 'NEW' });
    await expect.poll(() => model().summary).toMatchObject({ mark: 'ok', streams: 2 });
    expect(stream('FAR')).toMatchObject({ domain: 'edge', replicas: [{ server: 'edge' }] });
    leaf.process?.kill('SIGKILL');
    await expect.poll(() => model().summary.mark).not.toBe('ok');
  });

  // 2.9 does not name the user.
  it.skipIf(line === '2.9')('is an incident if it was a system user before', async () => {
    const [server] = await bareServers(line, 1);
    const withAdminIn = (account: string, rest = '') =>
      server.config(`accounts { "${account}" { ${rest} users: [ { user: admin, password: p } ] } }`);
    await server.start(withAdminIn('$SYS'));
    const state = temporaryFolder();
    const before = await served({ ...at(server), state }, as('admin'));
    await expect.poll(() => before.holder.view?.cluster.store).toBeTruthy();
    await before.stop();
    await server.start(withAdminIn('A', 'jetstream: enabled,'));
    await expect.poll((await served({ ...at(server), state }, as('admin'))).codes).toEqual(['accessLost']);
  });
});

import { describe, expect, it, onTestFinished } from 'vitest';
import { maxEntries } from '#domain/actions/audit/activity.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { encodedText, heldSession, recordingPage } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { electStreamLeader } from '#testing/scripted-server/answer.ts';
import { addStream, generateCluster, nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { tenantLinger } from './tenant.ts';
import { maxTenants, tenantOf } from './tenants.ts';

const keyOf = (account: string, name: string) => streamKey(domainName(''), accountId(account), streamName(name));

/** With the real polls. Both accounts have a stream ORDERS, and only OTHER has anything on n4. */
async function twoAccounts() {
  const clock = fakeClock(1_800_000_000_000);
  const accounts = ['ACME', 'OTHER'];
  const cluster = generateCluster({ servers: 5, streams: 0, accounts, imports: accounts, now: () => clock.now() });
  addStream(cluster, 'ACME', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['SHIP'] });
  addStream(cluster, 'ACME', 'SINGLE', ['n2']);
  addStream(cluster, 'OTHER', 'ORDERS', ['n4', 'n2', 'n1'], { consumers: ['BILL'] });
  const session = heldSession(cluster, clock);
  const { holder, advance, faults } = session;
  onTestFinished(() => {
    holder.stop();
    expect(faults).toEqual([]);
  });
  session.signIn();
  for (let second = 0; second < 6; second += 1) await advance(1000);
  const open = (account: string) => recordingPage(tenantOf(holder, accountId(account)) ?? expect.unreachable('full'));
  return { ...session, clock, cluster, open };
}

describe('a tenant’s findings', () => {
  it('are none in a healthy cluster', async () => {
    const { open, advance } = await twoAccounts();
    const page = open('ACME');
    const [row, incidents] = [page.watch('cluster'), page.watch('incidents')];
    await advance(120_000);
    expect(incidents()?.filter(({ findings }) => findings[0].severity !== 'advice')).toEqual([]);
    expect(row()).toMatchObject([
      { tenant: 'ACME', problems: { count: 0 }, summary: { mark: 'ok', streams: 2, consumers: 1, connections: null } },
    ]);
  });

  it('leave a dead server that holds nothing of the account out of its verdict', async () => {
    const { open, advance, cluster } = await twoAccounts();
    const rows = ['ACME', 'OTHER'].map((account) => open(account).watch('cluster'));
    nodeOf(cluster, 'n4').up = false;
    for (let second = 0; second < 20; second += 1) await advance(1000);
    expect(rows.map((row) => row()?.[0]?.summary)).toMatchObject([
      { mark: 'ok', unresponsive: [] },
      { unresponsive: [{ server: 'n4' }] },
    ]);
  });

  it('name a dead server as the cause only if it has a replica of the account', async () => {
    const { open, advance, cluster } = await twoAccounts();
    const incidents = open('ACME').watch('incidents');
    const problems = () =>
      incidents()?.flatMap(({ findings }) => (findings[0].severity === 'advice' ? [] : [findings.map(({ id }) => id)]));
    nodeOf(cluster, 'n4').up = false;
    await advance(20_000);
    expect(problems()).toEqual([]);
    nodeOf(cluster, 'n2').up = false;
    await advance(20_000);
    expect(problems()).toEqual([['serverDown:n2', 'streamUnreachable::n2', 'streamReduced::n2']]);
  });

  it('name a server that has disabled JetStream if it should have a replica of the account', async () => {
    const { open, advance, cluster } = await twoAccounts();
    const page = open('ACME');
    const [incidents, servers] = [page.watch('incidents'), page.watch('servers')];
    for (const name of ['n3', 'n4']) nodeOf(cluster, name).disabled = true;
    await advance(45_000);
    const problems = incidents()?.filter(({ findings }) => findings[0].severity !== 'advice');
    expect(problems?.map(({ findings }) => findings.map(({ id }) => id))).toEqual([
      ['serverDown:n3', 'streamReduced::n3'],
    ]);
    expect(problems?.[0]?.findings[0].code).toBe('jetStreamDisabled');
    expect(servers()?.find(({ name }) => name === 'n3')).toMatchObject({
      mark: 'warn',
      isDisabled: true,
      totals: null,
    });
  });

  it('include its own limits, and not those of others', async () => {
    const { open, advance, cluster } = await twoAccounts();
    cluster.limits = { max_streams: 10 };
    for (let index = 1; index < 10; index += 1) addStream(cluster, 'OTHER', `S${index}`, ['n4']);
    const [own, others] = [open('ACME').watch('incidents'), open('OTHER').watch('incidents')];
    for (let step = 0; step < 12; step += 1) await advance(30_000);
    expect(others()?.map(({ findings }) => findings[0].code)).toContain('accountStreams');
    expect(own()?.map(({ findings }) => findings[0].code)).not.toContain('accountStreams');
  });
});

describe('a tenant’s page', () => {
  it('gets the same for another account’s stream as for one that does not exist', async () => {
    const { open, advance } = await twoAccounts();
    const page = open('ACME');
    const topics = ['streams', 'consumers', 'consumerList', 'lagHistory', 'raftLog', 'trend'] as const;
    const ask = (stream: ReturnType<typeof keyOf>) =>
      topics.map((topic) => page.watch(topic, { stream, trend: { kind: 'stream', id: stream, range: 'minutes' } }));
    const [foreign, missing] = [ask(keyOf('OTHER', 'ORDERS')), ask(keyOf('OTHER', 'NONE'))];
    await advance(30_000);
    expect(foreign.map((rows) => rows())).toEqual(missing.map((rows) => rows() ?? 'not loaded'));
    expect(encodedText(page.messages)).not.toMatch(/OTHER|BILL|admin|\$SYS/);
  });

  it('has nothing polled but its own account', async () => {
    const { open, advance, transport } = await twoAccounts();
    await advance(10_000);
    const page = open('ACME');
    const stream = keyOf('OTHER', 'ORDERS');
    for (const topic of ['consumers', 'raftLog', 'topology', 'advisoryCoverage'] as const)
      page.watch(topic, { stream });
    page.watch('consumers');
    transport.requests.length = 0;
    await advance(10_000);
    const asked = transport.requests.map(({ subject, body }) => `${subject} ${body}`).join('\n');
    expect(asked).toMatch(/ACME.*"consumer":true/);
    expect(asked).not.toMatch(/OTHER|RAFTZ|LEAFZ/);
  });

  it('has the history from before it was opened', async () => {
    const { open, advance, cluster, transport } = await twoAccounts();
    for (const account of ['OTHER', 'ACME'])
      electStreamLeader(cluster, streamId(account, 'ORDERS'), 'n2', transport.emit);
    await advance(30_000);
    const page = open('ACME');
    const [activity, trend] = [
      page.watch('activity'),
      page.watch('trend', { trend: { kind: 'cluster', id: '', range: 'minutes' } }),
    ];
    await advance(0);
    expect(activity()?.filter(({ kind }) => kind !== 'link')).toMatchObject([
      { kind: 'streamElection', subject: 'ACME/ORDERS', from: 'n1', to: 'n2' },
    ]);
    expect(trend()?.[0]?.lines.storage?.values.filter((bytes) => bytes !== null).length).toBeGreaterThan(4);
  });

  it('keeps an event that those of others have displaced', async () => {
    const { open, advance, holder, clock } = await twoAccounts();
    const add = (account: string) => {
      const place = { kind: 'stream', stream: keyOf(account, 'ORDERS') } as const;
      holder.session?.modules
        ?.get(ActivityModule)
        .activity.log.add({ kind: 'streamPurged', at: clock.now(), subject: account, place });
    };
    const activity = open('ACME').watch('activity');
    const purges = async (account: string, count: number) => {
      for (let index = 0; index < count; index += 1) add(account);
      await advance(1000);
      return activity()?.filter(({ kind }) => kind === 'streamPurged').length;
    };
    expect(await purges('ACME', 1)).toBe(1);
    expect(await purges('OTHER', maxEntries)).toBe(1);
    expect(await purges('ACME', maxEntries)).toBe(maxEntries);
  });

  it('is empty, and never healthy, for an account that does not exist', async () => {
    const { open, advance, cluster } = await twoAccounts();
    const row = open('NOBODY').watch('cluster');
    await advance(4000);
    const accounts = [{ id: 'NOBODY', isUnreported: true }];
    expect(row()).toMatchObject([{ accounts, summary: { mark: 'unknown', streams: 0, reading: null } }]);
    nodeOf(cluster, 'n4').up = false;
    await advance(6000);
    expect(row()).toMatchObject([{ problems: { count: 0 }, summary: { unseenAccounts: ['NOBODY'] } }]);
  });

  it('stores its drafts apart from other accounts’ and the provider’s', async () => {
    const { open, advance, holder } = await twoAccounts();
    const rows = [open('ACME'), open('OTHER'), recordingPage(holder)].map((page) => page.watch('cluster'));
    await advance(0);
    expect(new Set(rows.flatMap((row) => row()?.[0]?.store ?? [])).size).toBe(3);
  });

  it('starts anew with the service’s next session', async () => {
    const { open, advance, signIn, cluster } = await twoAccounts();
    const streams = open('ACME').watch('streams');
    addStream(cluster, 'ACME', 'NEW', ['n1']);
    signIn();
    for (let second = 0; second < 4; second += 1) await advance(1000);
    expect(streams()?.map(({ name }) => name)).toContain('NEW');
  });
});

describe('an account’s model', () => {
  it('is shared by its pages, and outlives the last by some minutes', async () => {
    const { open, advance, holder, clock } = await twoAccounts();
    const tenant = () => tenantOf(holder, accountId('ACME'));
    const [first, page] = [tenant(), open('ACME')];
    const isKeptAfter = async (ms: number) => {
      clock.jump(ms);
      await advance(2000);
      return tenant() === first;
    };
    expect(await isKeptAfter(tenantLinger)).toBe(true);
    page.close();
    expect(await isKeptAfter(tenantLinger / 2)).toBe(true);
    expect(await isKeptAfter(tenantLinger / 2)).toBe(false);
  });

  it('is refused beyond the limit, unless another has no pages', async () => {
    const { open, holder } = await twoAccounts();
    const pages = Array.from({ length: maxTenants }, (_, index) => open(`A${index}`));
    expect(tenantOf(holder, accountId('ACME'))).toBeNull();
    pages[7]?.close();
    expect(tenantOf(holder, accountId('ACME'))?.view?.model.streams.size).toBe(2);
  });
});

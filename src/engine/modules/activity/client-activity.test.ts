import { describe, expect, it } from 'vitest';
import { failureFloodLimit, floodLimit } from '#collect/intake/client-event-listener.ts';
import { floodPause, isRoutine, maxEntries } from '#domain/actions/audit/activity.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { anonymousCheckClientName } from '#domain/cluster/model/client-list.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { FailureLedger } from '#domain/failures/ledger.ts';
import { aCluster, at, clockSkew, type TestCluster } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport } from '#testing/fakes/fake-transport.ts';
import { Replay } from '#testing/replay.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { Activity } from './activity.ts';
import { echoTime } from './advisory-check.ts';
import { pairingTime } from './asset-changes.ts';
import { ClientActivity } from './client-activity.ts';

const cluster = aCluster().withServers('n1').withStream('OLD', ['n1']).withStream('O', ['n1'], { account: 'OTHER' });
const deployer = { acc: 'APP', name: 'deployer', user: 'app', host: '10.0.0.7', server: 'n1' };

/** The engine's part between the connection and the timeline. Advisories have the fields that 2.15.3 sends. */
function listening() {
  const clock = fakeClock(at(100));
  const transport = fakeTransport(generateCluster({ servers: 1, accounts: 1, streams: 0 }), clock);
  const history = { since: at(50), activity: new Activity(), failures: new FailureLedger() };
  const probes = [{ over: 'prefix', subject: 'APP.$JS.API.INFO', answer: 'answered' }] as const;
  const reaches = () => [{ id: accountId('APP'), name: 'APP', domain: null, probes }];
  const asked: string[] = [];
  transport.request = (subject) => {
    asked.push(subject);
    return Promise.resolve({
      ok: true,
      value: { subject, payload: new Uint8Array(), receivedAt: clock.now() },
    });
  };
  const activity = new ClientActivity({
    transport,
    clock,
    history,
    collector: { reaches },
    onError: (error) => expect.unreachable(String(error)),
  });
  const [replay, own] = [new Replay(), new Map()];
  const show = (state: TestCluster = cluster, change: Partial<ClusterModel> = {}) => {
    const ms = clock.now() - at(0);
    const model = replay.then(ms, state.poll(ms - 10));
    const accounts = new Map([...model.accounts].map(([id, one]) => [id, { ...one, access: 'prefix' } as const]));
    activity.see({ ...model, accounts, ...change }, own);
  };
  show();
  let id = 0;
  const advise = (subject: string, type: string, fields: object, account = 'APP') =>
    transport.emit({
      subject: `${account}.$JS.EVENT.ADVISORY.${subject}`,
      json: { type: `io.nats.jetstream.advisory.v1.${type}`, id: String((id += 1)), ...fields },
    });
  const audit = (subject: string, type: string, response: object = {}, account = 'APP') => {
    const text = JSON.stringify({ type: `io.nats.jetstream.api.v1.${type}_response`, ...response });
    advise('API', 'api_audit', { client: deployer, subject: `$JS.API.${subject}`, response: text }, account);
  };
  return {
    ...{ clock, transport, asked, advise, audit, show, failed: history.failures, log: history.activity.log },
    coverage: (account = 'APP') => activity.coverage().get(account),
    stream: (what: string, action: string) => advise(`STREAM.${what}.S`, 'stream_action', { stream: 'S', action }),
    consumer: (what: string, action: string, consumer: string) =>
      advise(`CONSUMER.${what}.S.${consumer}`, 'consumer_action', { stream: 'S', consumer, action }),
    putStream: (type: string, config: object) => audit('STREAM.X.S', type, { config: { num_replicas: 1, ...config } }),
    putConsumer: (name: string, config: object) =>
      audit(`CONSUMER.CREATE.S.${name}.a.b`, 'consumer_create', { stream_name: 'S', name, config }),
    /** Once no half of a change is awaited any more. */
    async rows(state: TestCluster = cluster) {
      await clock.advance(pairingTime);
      show(state);
      return [...history.activity.rows.values()];
    },
  };
}

describe('a change by a client', () => {
  it('is compared with the last configuration, whichever accounts have appeared since', async () => {
    const one = listening();
    one.putStream('stream_update', { max_msgs: 5 });
    const later = cluster.withStream('S', ['n1'], { account: 'NEW' });
    await one.rows(later);
    one.putStream('stream_update', { max_msgs: 10 });
    expect((await one.rows(later)).at(-1)).toMatchObject({ changes: [{ field: 'max_msgs', from: '5', to: '10' }] });
  });

  it('is one entry with that client, whichever of its two advisories comes first', async () => {
    const one = listening();
    one.putStream('stream_create', {});
    one.stream('CREATED', 'create');
    one.stream('UPDATED', 'modify');
    one.putStream('stream_update', { max_msgs: 10 });
    one.audit('STREAM.PURGE.S', 'stream_purge', { purged: 3 });
    one.audit('STREAM.PURGE.S', 'stream_purge', { purged: 4 });
    one.stream('DELETED', 'delete');
    one.audit('STREAM.DELETE.S', 'stream_delete');
    const by = { subject: 'APP/S', client: { name: 'deployer', user: 'app', address: '10.0.0.7' } };
    expect(await one.rows()).toMatchObject([
      { kind: 'streamCreated', ...by },
      { kind: 'streamChanged', ...by, changes: [{ field: 'max_msgs', from: 'unlimited', to: '10' }] },
      { kind: 'streamPurged', ...by, times: 2, amount: 7 },
      { kind: 'streamDeleted', ...by },
    ]);
  });

  it('is no repetition of one to the stream of the same name in another domain', async () => {
    const one = listening();
    const response = JSON.stringify({ type: 'io.nats.jetstream.api.v1.stream_purge_response', purged: 3 });
    for (const domain of ['hub', 'edge', 'hub'])
      one.advise('API', 'api_audit', { domain, client: deployer, subject: '$JS.API.STREAM.PURGE.S', response });
    expect(await one.rows()).toMatchObject([
      { place: { stream: 'edge\nAPP\nS' }, amount: 3 },
      { place: { stream: 'hub\nAPP\nS' }, amount: 6 },
    ]);
  });

  it('is not listed if the server rejected it, and neither is a read or a malformed advisory', async () => {
    const one = listening();
    one.audit('STREAM.DELETE.S', 'stream_delete', { error: { code: 404 } });
    one.audit('STREAM.INFO.S', 'stream_info', {
      config: { description: 'io.nats.jetstream.api.v1.stream_delete_response' },
    });
    one.advise('API', 'api_audit', { response: 'io.nats.jetstream.api.v1.stream_purge_response' });
    expect(await one.rows()).toEqual([]);
  });

  it('is routine if it only declares what exists, and important once a consumer differs', async () => {
    const one = listening();
    one.putConsumer('C', { durable_name: 'C' });
    one.consumer('CREATED', 'create', 'C');
    one.putConsumer('C', { durable_name: 'C' });
    one.putConsumer('C', { durable_name: 'C', max_deliver: 5 });
    for (let replica = 0; replica < 3; replica += 1) one.putStream('stream_create', {});
    expect((await one.rows()).filter((row) => !isRoutine(row))).toMatchObject([
      { kind: 'consumerCreated', subject: 'APP/S/C' },
      { kind: 'consumerChanged', changes: [{ field: 'max_deliver', to: '5' }] },
    ]);
  });

  it('is listed without a client if its audit advisory never comes', async () => {
    const one = listening();
    one.stream('DELETED', 'delete');
    const [row] = await one.rows();
    expect(row).toMatchObject({ kind: 'streamDeleted', at: at(100) });
    expect(row).not.toHaveProperty('client');
  });

  it('is no refused sign-in if the client never tried one', async () => {
    const one = listening();
    const server = { name: 'n1', id: 'N1', ver: '2.15.3', seq: 1, time: '2026-01-01T00:00:00Z' };
    const json = { id: 'probe', server, client: { client_type: 'nats', host: '10.0.0.9' } };
    one.transport.emit({ subject: '$SYS.SERVER.N1.CLIENT.AUTH.ERR', json });
    expect(await one.rows()).toMatchObject([{ kind: 'portProbed', client: { address: '10.0.0.9' } }]);
  });

  it.each([
    ['without credentials', {}, 'anonymousCheck', true],
    ['with a user', { user: 'app' }, 'loginRefused', false],
    ['with a token', { user: '[REDACTED]' }, 'loginRefused', false],
  ])('is routine only if it is the report’s test: that name %s', async (_, credentials, kind, routine) => {
    const one = listening();
    const server = { name: 'n1', id: 'N1', ver: '2.15.3', seq: 1, time: '2026-01-01T00:00:00Z' };
    const client = { client_type: 'nats', name: anonymousCheckClientName, ...credentials };
    one.transport.emit({ subject: '$SYS.SERVER.N1.CLIENT.AUTH.ERR', json: { id: 'check', server, client } });
    expect((await one.rows()).map((row) => [row.kind, isRoutine(row)])).toEqual([[kind, routine]]);
  });

  it('outlasts any number of ephemeral consumers and refused sign-ins', async () => {
    const one = listening();
    one.audit('STREAM.DELETE.GONE', 'stream_delete');
    await one.rows();
    const server = { name: 'n1', id: 'N1', ver: '2.15.3', seq: 1, time: '2026-01-01T00:00:00Z' };
    for (let n = 0; n < 2 * maxEntries; n += 1) {
      one.putConsumer(`e${String(n)}`, {});
      one.consumer('CREATED', 'create', `e${String(n)}`);
      one.consumer('DELETED', 'delete', `e${String(n)}`);
      const json = { id: `l${String(n)}`, server, client: { user: `guess${String(n)}` } };
      one.transport.emit({ subject: '$SYS.SERVER.N1.CLIENT.AUTH.ERR', json });
    }
    const rows = await one.rows();
    expect(rows.filter(({ kind }) => kind === 'loginRefused')).toHaveLength(maxEntries);
    expect(rows.filter(({ kind }) => kind !== 'loginRefused')).toMatchObject([
      { kind: 'streamDeleted', subject: 'APP/GONE' },
      { kind: 'ephemeralCreated', subject: 'APP/S', times: 2 * maxEntries },
      { kind: 'ephemeralDeleted', subject: 'APP/S', times: 2 * maxEntries },
    ]);
  });
});

describe('an advisory belongs to the account that it was imported from', () => {
  const key = 'A'.repeat(56);
  /** The accounts' friendly names, by their ids. */
  const named = (names: Readonly<Record<string, string>>): Partial<ClusterModel> => ({
    accounts: new Map(
      Object.entries(names).map(([text, name]) => {
        const id = accountId(text);
        return [id, { id, name, access: 'prefix', streams: 'complete' }];
      }),
    ),
  });

  it.each([
    ['a name that one account has', { K1: 'shop', K2: 'bank' }, 'shop', ['K1']],
    ['the key of an account with a name', { K1: 'shop', K2: 'shop' }, 'K1', ['K1']],
    ['a key that is also a name', { K1: 'shop', K2: 'K1' }, 'K1', ['K1']],
    ['a name that two accounts have', { K1: 'shop', K2: 'shop' }, 'shop', []],
    ['a name in the form of a key', { K1: key }, key, []],
    ['unknown', { K1: 'shop' }, 'bank', []],
  ])('or to none, if its prefix is %s', (_, names, prefix, accounts) => {
    const one = listening();
    one.show(cluster, named(names));
    one.audit('STREAM.PURGE.S', 'stream_purge', {}, prefix);
    expect([...one.log.rows.values()]).toMatchObject(accounts.map((id) => ({ place: { stream: `\n${id}\nS` } })));
  });

  it('so an account is heard only while its prefix is its own', async () => {
    const one = listening();
    one.show(cluster, named({ APP: 'shop' }));
    one.audit('INFO', 'account_info', {}, 'shop');
    expect(one.coverage()).toMatchObject({ state: 'received' });
    one.show(cluster, named({ APP: 'shop', K2: 'shop' }));
    expect(one.coverage()).toMatchObject({ state: 'unknown' });
    one.audit('INFO', 'account_info', {}, 'shop');
    await one.clock.advance(echoTime);
    expect(one.coverage()).toMatchObject({ state: 'missing' });
  });

  it('so the first stream of an account that was not known yet is found by polling', async () => {
    const one = listening();
    await one.rows();
    const later = cluster.withStream('S', ['n1'], { account: 'NEW', created: one.clock.now() + clockSkew });
    one.advise('STREAM.CREATED.S', 'stream_action', { stream: 'S', action: 'create' }, 'NEW');
    expect(await one.rows(later)).toMatchObject([{ kind: 'streamCreated', subject: 'NEW/S', isPolled: true }]);
    one.audit('INFO', 'account_info', {}, 'NEW');
    expect(one.coverage('NEW')).toMatchObject({ state: 'received', since: one.clock.now() });
  });

  it('and is not read if its domain is no name', async () => {
    const one = listening();
    const response = JSON.stringify({ type: 'io.nats.jetstream.api.v1.stream_purge_response' });
    one.advise('API', 'api_audit', { domain: 'a\nb', subject: '$JS.API.STREAM.PURGE.S', response });
    expect(await one.rows()).toEqual([]);
  });

  it('and repeats only an advisory of that account', async () => {
    const one = listening();
    for (const account of ['OTHER', 'APP', 'APP'])
      one.advise('STREAM.DELETED.S', 'stream_action', { id: 'same', stream: 'S', action: 'delete' }, account);
    expect(await one.rows()).toMatchObject([{ subject: 'OTHER/S' }, { subject: 'APP/S' }]);
  });

  it('and ends no repetition in an account of the same name', () => {
    const one = listening();
    one.show(cluster, named({ K1: 'shop', K2: 'shop' }));
    one.audit('STREAM.PURGE.S', 'stream_purge', {}, 'K1');
    one.advise('STREAM.DELETED.S', 'stream_action', { stream: 'S', action: 'delete' }, 'K2');
    one.audit('STREAM.DELETE.S', 'stream_delete', {}, 'K2');
    one.audit('STREAM.PURGE.S', 'stream_purge', {}, 'K1');
    expect([...one.log.rows.values()]).toMatchObject([{ kind: 'streamDeleted' }, { kind: 'streamPurged', times: 2 }]);
  });
});

describe('a flood of API requests', () => {
  it('under an unknown prefix is paused too, and an account that appears meanwhile is heard', async () => {
    const one = listening();
    for (let n = 0; n <= floodLimit.events; n += 1) one.audit('STREAM.INFO.S', 'stream_info', {}, 'UNKNOWN');
    const later = cluster.withStream('S', ['n1'], { account: 'NEW' });
    await one.rows(later);
    one.audit('STREAM.PURGE.S', 'stream_purge', {}, 'NEW');
    const [flood, ...rest] = await one.rows(later);
    expect([flood, ...rest]).toMatchObject([{ kind: 'flood', subject: 'UNKNOWN' }, { subject: 'NEW/S' }]);
    expect(flood).not.toHaveProperty('account');
  });

  it('pauses only that account’s audit advisories, says so, and ends by itself', async () => {
    const one = listening();
    for (let n = 0; n <= floodLimit.events; n += 1) one.audit('STREAM.INFO.S', 'stream_info');
    one.audit('STREAM.PURGE.MISSED', 'stream_purge');
    one.audit('STREAM.PURGE.O', 'stream_purge', {}, 'OTHER');
    one.stream('DELETED', 'delete');
    await one.rows();
    expect(one.coverage()).toMatchObject({ state: 'paused' });
    await one.clock.advance(floodPause);
    one.show();
    const resumed = one.clock.now();
    one.audit('STREAM.PURGE.LATER', 'stream_purge');
    expect((await one.rows()).map(({ kind, subject }) => `${kind} ${subject}`)).toEqual([
      'flood APP',
      'streamPurged OTHER/O',
      'streamDeleted APP/S',
      'streamPurged APP/LATER',
    ]);
    expect(one.coverage()).toMatchObject({ state: 'received', since: resumed });
  });
});

describe('an account', () => {
  it('is asked only while somebody looks, and lacks advisories if two responses have none', async () => {
    const one = listening();
    await one.rows();
    expect(one.asked).toEqual([]);
    expect(one.coverage()).toMatchObject({ state: 'unknown' });
    await one.clock.advance(echoTime);
    expect(one.coverage()).toMatchObject({ state: 'missing' });
    expect(one.asked).toEqual(['APP.$JS.API.INFO', 'APP.$JS.API.INFO']);
  });

  it('is heard only since the connection came back', async () => {
    const one = listening();
    one.audit('INFO', 'account_info');
    expect(one.coverage()).toMatchObject({ state: 'received', since: at(100) });
    one.show(cluster, { link: 'reconnecting' });
    expect(one.coverage()).toMatchObject({ state: 'unknown' });
    await one.rows();
    one.audit('INFO', 'account_info');
    expect(one.coverage()).toMatchObject({ state: 'received', since: at(100 + pairingTime) });
  });

  it('without advisories has its new and deleted streams found by polling', async () => {
    const one = listening();
    const later = cluster.withoutStream('OLD').withStream('NEW', ['n1'], { created: at(1000) + clockSkew });
    for (let poll = 0; poll < 3; poll += 1) await one.rows(later);
    expect(await one.rows(later)).toMatchObject([
      { kind: 'streamCreated', subject: 'APP/NEW', isPolled: true },
      { kind: 'streamDeleted', subject: 'APP/OLD', isPolled: true },
    ]);
  });

  it('loses the failed messages of a stream whose deletion was found by polling', async () => {
    const one = listening();
    one.advise('CONSUMER.MAX_DELIVERIES.OLD.C', 'max_deliver', { stream: 'OLD', consumer: 'C', stream_seq: 1 });
    await one.rows();
    expect(one.failed.all).toHaveLength(1);
    for (let poll = 0; poll < 3; poll += 1) await one.rows(cluster.withoutStream('OLD'));
    expect(one.failed.all).toEqual([]);
  });

  it('has a deletion found by polling even if an earlier run saw a stream of that name deleted', async () => {
    const one = listening();
    const place = { kind: 'stream', stream: streamKey(domainName(''), accountId('APP'), streamName('OLD')) } as const;
    const earlier = { id: '1', at: at(0), since: at(0), times: 1, subject: 'APP/OLD', place, from: null, to: null };
    one.log.restore([{ kind: 'streamDeleted', ...earlier }]);
    await one.rows(cluster.withoutStream('OLD'));
    expect(await one.rows(cluster.withoutStream('OLD'))).toMatchObject([
      { at: at(0) },
      { kind: 'streamDeleted', isPolled: true },
    ]);
  });

  it('with advisories has those found by polling that came and went while the connection was down', async () => {
    const one = listening();
    one.show(cluster, { link: 'reconnecting' });
    await one.rows();
    one.audit('INFO', 'account_info');
    const later = cluster.withoutStream('OLD').withStream('NEW', ['n1'], { created: at(1000) + clockSkew });
    await one.rows(later);
    expect(await one.rows(later)).toMatchObject([
      { kind: 'streamCreated', subject: 'APP/NEW', isPolled: true },
      { kind: 'streamDeleted', subject: 'APP/OLD', isPolled: true },
    ]);
  });

  it('has one entry for a stream that a poll finds between the two advisories of its creation', async () => {
    const one = listening();
    await one.rows();
    one.stream('CREATED', 'create');
    const later = cluster.withStream('S', ['n1'], { created: one.clock.now() + clockSkew });
    await one.clock.advance(100);
    one.show(later);
    one.putStream('stream_create', {});
    expect(await one.rows(later)).toMatchObject([{ kind: 'streamCreated', client: { name: 'deployer' } }]);
  });
});

describe('failed messages', () => {
  const fail = (one: ReturnType<typeof listening>, seq: number, more: object = {}, account = 'APP') => {
    const fields = { stream: 'S', consumer: 'C', stream_seq: seq, deliveries: 3, ...more };
    one.advise('CONSUMER.MAX_DELIVERIES.S.C', 'max_deliver', fields, account);
  };

  it('are one entry of the timeline, are each listed once, and are dropped with their stream', async () => {
    const one = listening();
    const times = floodLimit.events + 1;
    for (let seq = 1; seq <= times; seq += 1) fail(one, seq, { timestamp: '2026-01-01T00:00:00Z' });
    fail(one, 1, { timestamp: '2026-01-01T00:00:00Z' });
    expect(await one.rows()).toMatchObject([{ kind: 'maxDeliveries', times, sequence: String(times) }]);
    expect(one.failed.all).toHaveLength(times);
    expect(one.failed.all[0]).toMatchObject({ sequence: 1, deliveries: 3 });
    one.stream('DELETED', 'delete');
    await one.rows();
    expect(one.failed.all).toEqual([]);
  });

  it('may come in one burst, after which that account has the usual limit', async () => {
    const one = listening();
    const padding = 'x'.repeat(floodLimit.bytes);
    const pauses = async () => (await one.rows()).find(({ kind }) => kind === 'flood')?.times ?? 0;
    fail(one, 1, { padding });
    expect(await pauses()).toBe(0);
    for (let bytes = 0; bytes < failureFloodLimit.bytes; bytes += padding.length) fail(one, 1, { padding });
    expect(await pauses()).toBe(1);
    await one.clock.advance(floodPause);
    one.show();
    fail(one, 2, { padding });
    expect(await pauses()).toBe(2);
  });
});

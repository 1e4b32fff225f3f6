import { describe, expect, it, onTestFinished } from 'vitest';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { Relay } from '#scripts/cluster/relay.ts';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { second } from '#testing/findings/work-client.ts';
import { verificationLab } from './lab.ts';

const login = (user: string) => ({ user, password: 'secret' });
const limited = { ...login('limited'), permissions: { publish: { deny: ['$JS.API.CONSUMER.CREATE.>'] } } };
const users = { $SYS: { users: [login('admin')] }, APP: { jetstream: 'enabled', users: [login('app'), limited] } };
const accounts = {
  text: `accounts ${JSON.stringify(users, null, 1)}`,
  logins: { admin: login('admin'), app: login('app') },
} as Accounts;

const exits = (code: number, text: string) => ({ code, output: expect.stringContaining(text) as string });
const equal = exits(0, '100 messages were compared');
const consent = { 'move-leaders': true };

describe.each(testedLines('2.10'))('on %s', { timeout: 200_000 }, (line) => {
  it('verifies within limits, or says what prevents it', async () => {
    const options = { accounts, jetstream: 'limits { max_request_batch: 30 }', extraConfig: 'max_payload: 4MB' };
    const { cluster, lab, app, create, fill, command, envOf } = await verificationLab(line, options);
    await fill('S', { consumer_limits: { inactive_threshold: 2 * second, max_ack_pending: 5 }, max_consumers: 1 });
    await fill('FULL', { max_consumers: 1 });
    await app.consumer('FULL');
    await create('LARGE');
    for (const size of [1, 3_000_000, 0]) await app.request('LARGE.x', 'x'.repeat(size));
    await create('EMPTY');
    await lab.create('R1', 1);

    expect(await command(['S', 'EMPTY'])).toEqual(equal);
    expect(await command(['LARGE'])).toEqual(exits(0, '3 messages'));
    expect(await command(['R1', 'S'])).toEqual(exits(3, 'has one replica'));
    expect(await command(['FULL'])).toEqual(exits(3, 'maximum consumers'));
    await lab.lead('FULL', 'n2');
    expect(await command(['FULL'], consent)).toEqual(equal);
    expect((await lab.api('STREAM.INFO.FULL')).cluster?.leader).toBe('n2');
    expect(await command(['S'], {}, { ...envOf('app'), NATS_USER: 'limited' })).toEqual(exits(3, 'lacks a permission'));
    expect(await command(['S'], {}, envOf('admin'))).toEqual(exits(3, 'needs a user of this stream’s account'));
    expect(await command(['S'], {}, { ...envOf('app'), NATS_PASSWORD: 'wrong' })).toEqual(exits(3, 'rejected'));
    await cluster.stop('n3');
    expect(await command(['S'])).toEqual(exits(3, 'n3'));
  });

  it('verifies over a slow link', async () => {
    const { cluster, create, flood, command } = await verificationLab(line);
    await create('S');
    await flood(() => 'S.x', 400, 'x'.repeat(4000));
    const relay = new Relay(cluster.server('n1').clientPort, () => ({ roundTripMs: 100, bitsPerSecond: 2e6 }));
    onTestFinished(() => relay.close());
    expect(await command(['S'], { server: `127.0.0.1:${await relay.port}` })).toEqual(exits(0, '400 messages'));
  });

  it('leaves nothing when it is cut off, and removes nothing when the retention changes', async () => {
    const { app, lab, fill, serve, stateOf } = await verificationLab(line);
    await Promise.all(['CUT', 'CHANGED'].map((name) => fill(name)));
    await app.consumer('CHANGED');
    const [cut, other] = await Promise.all([serve(), serve()]);
    const hasRead = ({ holder }: typeof cut) =>
      expect
        .poll(() => [...holder.view!.rows('verifications')!.values()])
        .toMatchObject([{ attempt: { reads: expect.toSatisfy((reads: number) => reads > 0) as number } }]);

    const control = new AbortController();
    const lost = cut.verify('CUT', { rate: 0.001, signal: control.signal });
    await hasRead(cut);
    await cut.stop();
    control.abort();
    expect((await lost).attempt).toMatchObject({ why: { kind: 'cancelled' } });
    expect((await stateOf('CUT')).consumer_count).toBe(1);

    const changed = other.verify('CHANGED', { rate: 0.02 });
    await hasRead(other);
    await lab.update('CHANGED', { retention: 'interest' });
    expect((await changed).comparison?.faults ?? []).toEqual([]);
    await expect.poll(() => stateOf('CHANGED')).toMatchObject({ messages: 100, consumer_count: 1 });
    await expect.poll(() => stateOf('CUT')).toMatchObject({ messages: 100, consumer_count: 0 });
    const again = await other.verify('CHANGED', { movesLeaders: true });
    expect(again).toMatchObject({ attempt: null, comparison: { messages: 100, faults: [] } });
  });
});

import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { accountId, streamName } from '#domain/base/ids.ts';
import type { AccountAccess, Observation } from '#domain/replies/observation.ts';

const app = accountId('APP');
const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']);
const access = (ms: number, value: AccountAccess, account = app): Observation => ({
  kind: 'access',
  at: at(ms),
  account,
  access: value,
});
const names = (ms: number, ...list: readonly string[]): Observation => ({
  kind: 'names',
  at: at(ms),
  account: app,
  names: list.map(streamName),
});
const accounts = (observations: readonly Observation[], ms = 100) => [...modelOf(observations, ms).accounts.values()];
const renamed = (name: string, ms = 0) =>
  three.poll(ms).map((observation): Observation => {
    if (observation.kind !== 'placement') return observation;
    const own = observation.reply.accounts.map((account) => ({ ...account, name }));
    return { ...observation, reply: { ...observation.reply, accounts: own } };
  });

describe('an account', () => {
  it('is known from any server that reports it, sorted by id', () => {
    const cluster = three.withStream('Z', ['n2'], { account: 'ZED' }).withStream('B', ['n3'], { account: 'BEE' });
    expect(accounts(cluster.poll(0)).map(({ id }) => id)).toEqual(['APP', 'BEE', 'ZED']);
  });

  it('is known from an access probe before it has a stream', () => {
    expect(accounts([...three.poll(0), access(1, 'none', accountId('NEW'))])).toMatchObject([
      { id: 'APP', access: 'unknown' },
      { id: 'NEW', name: 'NEW', access: 'none' },
    ]);
  });

  it('is remembered under its previous name', () => {
    const replay = new Replay();
    replay.then(100, renamed('Friendly'));
    const later = new Replay(replay.picture.inventory);
    expect([...later.model.accounts.values()]).toMatchObject([{ id: 'APP', name: 'Friendly', streams: 'unknown' }]);
  });

  it('has its friendly name also if only its list of streams has been read', () => {
    const listed = renamed('Friendly').map((one): Observation =>
      one.kind === 'placement' ? { ...one, kind: 'summary' } : one,
    );
    expect(accounts([...listed, names(1, 'S')])).toMatchObject([{ id: 'APP', name: 'Friendly' }]);
  });

  it('has its friendly name, which differs from its id in operator mode', () => {
    expect(accounts(renamed('Friendly'))).toMatchObject([{ id: 'APP', name: 'Friendly' }]);
  });

  it('keeps its friendly name when only one domain reports it', () => {
    const edge = three.withServer('leaf', { domain: 'EDGE' }).withStream('E', ['leaf']);
    const plain = edge.poll(0).filter((it) => it.kind !== 'placement' || it.reply.server.name === 'leaf');
    const friendly = renamed('Friendly').filter(({ kind }) => kind === 'placement');
    expect(accounts([...plain, ...friendly])).toMatchObject([{ id: 'APP', name: 'Friendly' }]);
  });

  it('has the most recently determined access', () => {
    const [account] = accounts([...three.poll(0), access(9, 'none'), access(1, 'prefix')]);
    expect(account?.access).toBe('none');
  });
});

describe('the stream list of an account', () => {
  const dead = (ms: number) => three.kill('n3').poll(ms);
  const streams = (observations: readonly Observation[], ms = 100) => accounts(observations, ms)[0]?.streams;

  it('is complete while every JetStream server responds', () => {
    expect(streams(three.poll(0))).toBe('complete');
  });

  it('is unknown while a server is not responding or has never been seen', () => {
    expect(streams([...three.poll(0), ...dead(2_000)], 2_100)).toBe('unknown');
    expect(streams(dead(0))).toBe('unknown');
  });

  it('does not depend on servers without JetStream', () => {
    const edge = three.withServer('edge', { jetstream: false });
    expect(streams([...edge.poll(0), ...edge.kill('edge').poll(2_000)], 2_100)).toBe('complete');
  });

  it('is complete again once the account lists its streams after the outage began', () => {
    const unresponsive = [...three.poll(0), ...dead(2_000), access(1, 'prefix')];
    expect(streams([...unresponsive, names(2_050, 'S')], 2_100)).toBe('complete');
    expect(streams([...unresponsive, names(10, 'S')], 2_100)).toBe('unknown');
  });

  it('is not completed by a listing from an account that has since lost access', () => {
    const unresponsive = [
      ...three.poll(0),
      ...dead(2_000),
      access(1, 'prefix'),
      names(2_050, 'S'),
      access(2_060, 'none'),
    ];
    expect(streams(unresponsive, 2_100)).toBe('unknown');
  });

  it('needs a listing from after the latest of several outages', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0), [access(1, 'prefix')]);
    replay.then(2_100, three.kill('n3').poll(2_000), [names(2_050, 'S')]);
    expect(replay.model.accounts.get(app)?.streams).toBe('complete');
    replay.then(4_100, three.kill('n3', 'n2').poll(4_000));
    expect(replay.model.accounts.get(app)?.streams).toBe('complete');
    replay.then(6_100, three.kill('n3').poll(6_000));
    replay.then(8_100, three.kill('n3', 'n2').poll(8_000));
    expect(replay.model.accounts.get(app)?.streams).toBe('unknown');
  });

  it('is unknown while server presence is unknown, and before any server is seen', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'stale' };
    expect(streams([...three.poll(0), off])).toBe('unknown');
    expect(streams([access(1, 'prefix'), names(2, 'S')])).toBe('unknown');
  });
});

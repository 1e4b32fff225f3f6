import { expect, it } from 'vitest';
import { ledBy, ListedReplay, missing } from '#testing/listed-account.ts';
import { accountId } from '#domain/base/ids.ts';
import { tenantFacts } from '#domain/cluster/facts/tenant-facts.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { replicaBytes } from '#domain/cluster/model/replica-size.ts';
import { streamCells } from '#domain/cluster/placement/cell.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import { holdingsOf } from '#domain/cluster/placement/totals.ts';

const r3 = ledBy('n2', { n1: {}, n3: {} });
const codes = ({ findings }: ListedReplay) => findings.map(({ code }) => code).sort();

function healthy(hasPings = true, stream = r3) {
  const replay = new ListedReplay(hasPings);
  expect(replay.poll(4, { S: stream }).summary.mark).toBe('ok');
  return replay;
}

it('is not green before the first list', () => {
  expect(new ListedReplay().poll(4, null).summary).toMatchObject({ mark: 'unknown', reading: { of: null } });
});

it('takes a follower’s lag from its leader, and makes up no position for it', () => {
  const replay = healthy();
  replay.poll(2, { S: ledBy('n2', { n1: {}, n3: { lag: 40, current: false } }) });
  expect(replay.stream('S')).toMatchObject({
    health: 'catchingUp',
    replicas: [
      { store: { kind: 'complete' }, state: null },
      { store: { kind: 'leader' }, state: { lastSeq: 100 } },
      { store: { kind: 'behind', messages: 40, isByLeader: true }, state: null },
    ],
  });
});

it.each([
  { up: ['n1', 'n2'], health: 'reduced' },
  { up: ['n1', 'n3'], health: 'electing' },
  { up: ['n2'], health: 'noQuorum' },
])('is $health from the pings alone, however long ago it was listed', ({ up, health }) => {
  const replay = healthy();
  replay.up = up;
  replay.poll(30, null);
  expect(replay.stream('S')?.health).toBe(health);
});

it('leaves a server that holds nothing of the account out of the verdict, unless the API fails', () => {
  const replay = healthy(true, ledBy('n1'));
  replay.up = ['n1', 'n2'];
  const { summary, servers } = replay.poll(12, { S: ledBy('n1') });
  expect([servers.size, summary]).toMatchObject([3, { mark: 'ok', unresponsive: [], servers: 2 }]);
  expect(replay.poll(4, 'timeout').summary).toMatchObject({ mark: 'warn', unresponsive: [{ server: 'n3' }] });
});

it('does not take an election or a restart between two rare lists for a fault that lasts', () => {
  const replay = healthy(true, ledBy('n2', { n1: {}, n3: {} }, 1));
  replay.tellConsumer(r3);
  replay.up = ['n1', 'n3'];
  replay.poll(90, null);
  expect(codes(replay)).toEqual(['serverSilent']);
  replay.up = ['n1', 'n2', 'n3'];
  replay.poll(240, null);
  expect(codes(replay)).toEqual([]);
});

it('counts an election from the leader’s death, however old its last report is', () => {
  const replay = healthy();
  replay.poll(120, null);
  replay.up = ['n1', 'n3'];
  replay.poll(6, null);
  replay.poll(2, { S: missing });
  replay.poll(60, null);
  expect([replay.stream('S')?.health, codes(replay)]).toEqual(['electing', ['serverSilent']]);
});

it('does not call a returned follower out of contact by a report from its absence', () => {
  const replay = healthy();
  const without = { S: ledBy('n2', { n1: {}, n3: { active: 60_000, offline: true, current: false } }) };
  replay.up = ['n1', 'n2'];
  replay.poll(10, without);
  replay.up = ['n1', 'n2', 'n3'];
  replay.poll(60, null);
  expect([replay.stream('S')?.health, codes(replay)]).toEqual(['unknown', ['streamReduced']]);
  replay.poll(30, without);
  expect(codes(replay)).toEqual(['replicaDetached']);
});

it('keeps the last state of an R1 stream whose server is gone, also for the next visit', () => {
  const first = healthy(true, ledBy('n3'));
  for (const replay of [first, new ListedReplay(true, first.picture.inventory)]) {
    replay.up = ['n1', 'n2'];
    replay.poll(8, { S: missing });
    expect(replay.stream('S')).toMatchObject({ health: 'unreachable', state: { lastSeq: 100 } });
    expect(codes(replay)).toContain('streamUnreachable');
  }
});

it('calls a stream that only has a name unknown, then unavailable', () => {
  const replay = new ListedReplay();
  expect(replay.poll(4, { S: missing }).summary).toMatchObject({ mark: 'unknown', streams: 1 });
  replay.poll(16, { S: missing });
  expect(codes(replay)).toEqual(['streamUnreachable']);
});

it('shows why a stream is offline', () => {
  const replay = healthy();
  replay.poll(12, { S: { kind: 'missing', holders: [], offline: 'unsupported' } });
  expect(codes(replay)).toEqual(['streamOffline']);
});

it('trusts no report for long while the API fails', () => {
  const replay = healthy();
  expect(replay.poll(2, 'timeout').summary.mark).toBe('unknown');
  replay.poll(18, 'timeout');
  expect(replay.stream('S')?.health).toBe('unknown');
  replay.tell({ S: r3 });
  expect(replay.stream('S')?.health).toBe('healthy');
});

it('trusts no report for long while the polls are paused', () => {
  const replay = healthy();
  const periods = { ...replay.model.periods, isPaused: true } as const;
  replay.then(replay.ms, [{ kind: 'periods', at: replay.model.now, periods }]);
  expect(replay.poll(18, null).summary.mark).toBe('unknown');
  expect([replay.stream('S')?.health, codes(replay)]).toEqual(['unknown', []]);
  replay.tell({ S: r3 });
  expect(replay.stream('S')?.health).toBe('healthy');
});

it('drops a stream that a list omits, but not one that slipped between two pages', () => {
  expect(healthy().poll(2, {}).streams.size).toBe(0);
  const paged = healthy();
  expect(paged.poll(2, {}, 2).streams.size).toBe(1);
  expect(paged.poll(2, {}, 2).streams.size).toBe(0);
});

it('does not let a slow list bring a deleted stream back', () => {
  const replay = healthy();
  replay.tell({ S: { kind: 'gone' } });
  replay.tell({ S: r3 }, 1000);
  expect(replay.model.streams.size).toBe(0);
});

it('believes the leaders about a server whose pings do not arrive', () => {
  const replay = healthy();
  replay.up = ['n1', 'n2'];
  expect(replay.poll(10, { S: r3 }).summary).toMatchObject({ mark: 'ok', unresponsive: [] });
});

it('finds a dead follower without pings, and does not blame the followers of a dead leader', () => {
  const replay = healthy(false);
  replay.poll(6, null);
  const { unresponsive } = replay.poll(2, { S: ledBy('n2', { n1: {}, n3: { active: 8000 } }) }).summary;
  expect(unresponsive).toMatchObject([{ server: 'n3' }]);
  expect(healthy(false).poll(8, { S: missing }).summary).toMatchObject({ mark: 'unknown', unresponsive: [] });
});

it('counts consumers as loading until they are read, and says if one has never answered', () => {
  const replay = healthy(true, ledBy('n1', {}, 1));
  expect(replay.model.summary.readingConsumers).toEqual({ read: 0, of: 1 });
  replay.tellConsumer(missing);
  expect(replay.model.summary).toMatchObject({ mark: 'unknown', listing: { silentConsumers: 1 } });
  replay.tellConsumer(ledBy('n1'));
  expect(replay.model.summary).toMatchObject({ mark: 'ok', readingConsumers: null });
  expect(replay.model.consumers.size).toBe(1);
});

it('knows nothing of another account, and shows it nothing', () => {
  const { facts, model } = healthy();
  const other = assemble(tenantFacts(facts, accountId('OTHER')), emptyInventory(), null, model.now);
  expect(other.summary).toMatchObject({ mark: 'unknown', streams: 0 });
});

it('takes a consumer that the pages of a list have missed for unknown, and not for deleted', () => {
  const replay = new ListedReplay();
  const after = (name: string, total: number) => {
    replay.poll(2, { S: ledBy('n1', {}, total) });
    replay.tellConsumer(ledBy('n1'), name, total);
    const { consumers, summary } = replay.model;
    return [[...consumers.values()].map((one) => one.name).join(), summary.listing?.silentConsumers];
  };
  expect([after('A', 2), after('B', 2), after('C', 2), after('C', 1)]).toEqual([
    ['A', 1],
    ['B,A', 0],
    ['C,B', 0],
    ['C', 0],
  ]);
});

it('does not give a follower its leader’s size', () => {
  const stream = healthy().stream('S')!;
  expect(stream.replicas.map(replicaBytes)).toEqual([null, stream.state?.bytes, null]);
  const sizes = holdingsOf([{ cells: streamCells(stream, new Set()), leader: null } as PlacementRow]);
  expect([...sizes.values()].map(({ bytes }) => bytes)).toEqual([null, stream.state?.bytes, null]);
});

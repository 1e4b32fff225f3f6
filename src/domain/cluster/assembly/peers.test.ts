import { describe, expect, it } from 'vitest';
import { at, peerOf, peerRow } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { accountId, domainName, serverName, streamName } from '#domain/base/ids.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import { groupPeersOf, rowOf, type GroupRecord } from './peers.ts';

const record = (server: string, leader: string | null, rows: readonly PeerFacts[], responding = true): GroupRecord => ({
  server: serverName(server),
  responding,
  group: {
    cluster: null,
    leader: leader === null ? null : serverName(leader),
    replicas: rows,
    raftGroup: null,
    leaderSince: null,
    desired: null,
  },
});
const peers = (...names: readonly string[]) => names.map((name) => peerRow(name));
const remembered = (holders: readonly string[], replicas: number | null): RememberedStream => ({
  domain: domainName(''),
  account: accountId('APP'),
  accountName: 'APP',
  name: streamName('S'),
  replicas,
  created: null,
  holders: holders.map(serverName),
  lastSeen: at(0),
  state: null,
});

describe('the peers of a group with a leader', () => {
  const leader = record('n1', 'n1', peers('n3', 'n2'));

  it('are the leader and its rows, sorted by name', () => {
    expect(groupPeersOf([leader], leader, 5, null)).toMatchObject({ names: ['n1', 'n2', 'n3'], nameless: [], of: 3 });
  });

  it('ignore the configured and remembered peers', () => {
    const known = groupPeersOf([leader], leader, 5, remembered(['n8', 'n9'], 5));
    expect(known).toMatchObject({ names: ['n1', 'n2', 'n3'], of: 3 });
  });

  it('ignore peers listed by followers', () => {
    const follower = record('n2', 'n1', peers('n7'));
    expect(groupPeersOf([leader, follower], leader, null, null).names).toEqual(['n1', 'n2', 'n3']);
  });

  it('include, without a vote, a server that reports a replica the leader does not list', () => {
    const left = record('n4', 'n1', []);
    expect(groupPeersOf([leader, left], leader, null, null)).toMatchObject({ names: ['n1', 'n2', 'n3', 'n4'], of: 3 });
    const gone = record('n4', 'n1', [], false);
    expect(groupPeersOf([leader, gone], leader, null, null).names).toEqual(['n1', 'n2', 'n3']);
  });

  it('have no vote while they are only assigned', () => {
    const growing = record('n1', 'n1', [...peers('n2'), peerRow('n3', { pending: true })]);
    expect(groupPeersOf([growing], growing, 3, null)).toMatchObject({ names: ['n1', 'n2', 'n3'], of: 2 });
  });

  it('each have a vote, even if the leader does not know their name', () => {
    const ghost = peerRow('x', { name: null });
    const haunted = record('n1', 'n1', [...peers('n2'), ghost]);
    expect(groupPeersOf([haunted], haunted, null, null)).toEqual({
      names: ['n1', 'n2'],
      rows: peers('n2'),
      nameless: [ghost],
      of: 3,
    });
  });

  it('count once however often they are listed, and never include the leader as a follower', () => {
    const twice = record('n1', 'n1', peers('n1', 'n2', 'n2'));
    expect(groupPeersOf([twice], twice, null, null)).toMatchObject({ names: ['n1', 'n2'], of: 2 });
  });

  it('are a single server for R1', () => {
    const single = { ...record('n1', 'n1', []), group: null };
    expect(groupPeersOf([single], single, null, null)).toEqual({ names: ['n1'], rows: [], nameless: [], of: 1 });
  });
});

describe('the peers of a group without a leader', () => {
  it('are all those listed by responding servers, with the configured size', () => {
    const records = [record('n2', null, peers('n1', 'n3')), record('n3', 'n1', peers('n1', 'n2'))];
    expect(groupPeersOf(records, null, 3, null)).toEqual({ names: ['n1', 'n2', 'n3'], rows: [], nameless: [], of: 3 });
  });

  it('all vote if they exceed the configured size, as when a membership change loses its leader', () => {
    const moving = record('n1', null, peers('n1', 'n3'));
    expect(groupPeersOf([moving], null, 1, null)).toMatchObject({ names: ['n1', 'n3'], of: 2 });
    const named = record('n1', 'n9', peers('n2', 'n3'));
    expect(groupPeersOf([named], null, 3, null)).toMatchObject({ names: ['n1', 'n2', 'n3', 'n9'], of: 3 });
  });

  it('are counted by name while the configuration is unknown', () => {
    expect(groupPeersOf([record('n2', 'n1', peers('n3'))], null, null, null).of).toBe(3);
  });

  it('ignore lists from unresponsive servers while any server responds', () => {
    const records = [record('n2', null, peers('n1')), record('n3', null, peers('n9'), false)];
    expect(groupPeersOf(records, null, null, null).names).toEqual(['n1', 'n2']);
  });

  it('come from the last lists of unresponsive servers when none responds', () => {
    const records = [record('n2', 'n1', peers('n3'), false)];
    expect(groupPeersOf(records, null, null, null).names).toEqual(['n1', 'n2', 'n3']);
  });

  it('are completed from remembered peers when fewer are listed than configured', () => {
    const records = [record('n2', null, [])];
    expect(groupPeersOf(records, null, 3, remembered(['n1', 'n2', 'n3'], 3)).names).toEqual(['n1', 'n2', 'n3']);
    expect(groupPeersOf(records, null, 1, remembered(['n1', 'n2', 'n3'], 3))).toMatchObject({ names: ['n2'], of: 1 });
  });

  it('are the remembered peers when nothing is reported', () => {
    expect(groupPeersOf([], null, null, remembered(['n2', 'n1'], null))).toMatchObject({ names: ['n1', 'n2'], of: 2 });
    expect(groupPeersOf([], null, null, remembered(['n1'], 3))).toMatchObject({ names: ['n1'], of: 3 });
    expect(groupPeersOf([], null, null, null)).toMatchObject({ names: [], of: 1 });
  });

  const names = fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5'], { minLength: 1 });
  test.prop([fc.array(fc.tuple(fc.constantFrom('n1', 'n2', 'n3'), names), { minLength: 1, maxLength: 5 })])(
    'do not depend on the order of responses',
    (reported) => {
      const records = reported.map(([server, rows]) => record(server, null, peers(...rows)));
      expect(groupPeersOf([...records].reverse(), null, null, null)).toEqual(groupPeersOf(records, null, null, null));
    },
  );
});

describe('the row of a peer', () => {
  const leader = record('n1', 'n1', peers('n2'));
  const members = groupPeersOf([leader], leader, null, null);

  it("is the leader's row for it, and null for the leader or non-peers", () => {
    expect(rowOf(members, serverName('n2'))?.peer).toBe(peerOf('n2'));
    expect(rowOf(members, serverName('n1'))).toBeNull();
    expect(rowOf(members, serverName('n9'))).toBeNull();
    expect(rowOf(members, null)).toBeNull();
  });
});

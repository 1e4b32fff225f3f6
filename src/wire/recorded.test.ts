import { describe, expect, it } from 'vitest';
import { accountzReply } from './accountz.ts';
import { advisoryEvent } from './advisory.ts';
import { connzReply } from './connz.ts';
import type { Family } from './decoded.ts';
import { departureEvent } from './events.ts';
import { bytes, recordings, type VersionFixture } from './fixtures/fixtures.ts';
import { gatewayzReply } from './gatewayz.ts';
import { healthzReply } from './healthz.ts';
import { idzReply } from './idz.ts';
import { accountJszReply, jszReply } from './jsz.ts';
import { leafzReply } from './leafz.ts';
import { successReply } from './ops/change.ts';
import { raftzReply } from './raftz.ts';
import { routezReply } from './routez.ts';
import { statszReply } from './statsz.ts';
import { apiInfoReply, streamNamesPage } from './stream-names.ts';
import { userInfoReply } from './user-info.ts';
import { varzReply } from './varz.ts';

const newest = recordings.find((recording) => recording.version === '2.15.1') as VersionFixture;

/** Decodes all replies from their bytes, and throws if any fails. */
function all<T>(family: Family<T>, replies: readonly unknown[]): readonly T[] {
  return replies.map((reply) => {
    const decoded = family.read(bytes(reply));
    if (!decoded.ok) throw new Error(JSON.stringify(decoded.error));
    return decoded.value;
  });
}

describe.each(recordings)('replies from nats-server $version', (recording) => {
  const is29 = recording.version.startsWith('2.9.');
  const is215 = recording.version.startsWith('2.15.');
  const three = ['n1', 'n2', 'n3'];

  it('STATSZ names the servers and their load', () => {
    const replies = all(statszReply, recording.replies('STATSZ'));
    expect(replies.map((reply) => reply.server.name).sort()).toEqual(three);
    for (const reply of replies) {
      expect(reply.server.version).toBe(recording.version);
      expect(reply.server.cluster).toBe('C1');
      expect(reply.load.started).toBeLessThan(reply.server.time);
      expect(reply.load.memory).toBeGreaterThan(1_000_000);
      expect(reply.load.routes).toBe(is29 ? 2 : 8);
      expect(reply.load.clientMessages === null).toBe(!is215);
      expect(reply.meta?.size).toBe(3);
      expect(reply.activeServers).toBe(3);
    }
  });

  it("VARZ has the connection limits and the server's start time", () => {
    for (const reply of all(varzReply, recording.replies('VARZ'))) {
      expect(reply).toMatchObject({ maxPayload: 1_048_576, systemAccount: '$SYS' });
      expect(reply.started).toBeLessThan(reply.server.time);
      expect(reply.configDigest === null).toBe(!is215);
      expect(reply.maxProcs).toBeGreaterThan(0);
      expect(reply.settings.get('max_payload')).toBe('1048576');
      expect(reply.certificates).toEqual([]);
      if (is215)
        expect(reply).toMatchObject({
          syncInterval: 120_000,
          slowLinks: { routes: 0 },
          stalledClients: 0,
          diskWait: 0,
        });
    }
  });

  it('JSZ without options has totals and the meta group, and no accounts', () => {
    const replies = all(jszReply, recording.replies('JSZ'));
    expect(replies).toHaveLength(3);
    for (const reply of replies) {
      expect(reply.totals).toMatchObject({ disabled: false, maxMemory: 268_435_456, maxStorage: 2_147_483_648 });
      expect(reply.meta?.size).toBe(3);
      expect(reply.accounts).toEqual([]);
    }
    const leader = replies.find((reply) => reply.server.name === reply.meta?.leader);
    expect(leader?.meta?.replicas).toHaveLength(2);
    expect(leader?.meta?.quorumNeeded).toBe(is215 ? 2 : null);
  });

  it('JSZ from followers omits the meta peers before 2.15: null, not an empty list', () => {
    const replies = all(jszReply, recording.replies('JSZ'));
    const followers = replies.filter((reply) => reply.server.name !== reply.meta?.leader);
    expect(followers.map((reply) => reply.meta?.replicas === null)).toEqual(is215 ? [false, false] : [true, true]);
  });

  it('JSZ with all options has streams, configuration, consumers and groups', () => {
    const streams = all(jszReply, recording.replies('JSZ full'))
      .flatMap((reply) => reply.accounts)
      .filter((account) => account.id === 'APP')
      .flatMap((account) => account.streams);
    const r3 = streams.filter((stream) => stream.name === 'R3');
    expect(r3).toHaveLength(3);
    for (const stream of r3) {
      expect(stream.state).toMatchObject({ messages: 20, lastSeq: 20, firstSeq: 1, subjects: 3, consumers: 1 });
      expect(stream.config).toMatchObject({
        subjects: ['R3.>'],
        description: 'three copies',
        retention: 'limits',
        storage: 'file',
        replicas: 3,
        maxMessages: 'unlimited',
        maxBytes: 1_048_576,
        maxAge: 3_600_000,
      });
      expect(stream.config?.other).toMatchObject({ duplicate_window: 120_000_000_000, deny_purge: false });
      expect(stream.consumers).toHaveLength(1);
      expect(stream.consumers?.[0]?.config).toMatchObject({
        durable: true,
        filterSubjects: ['R3.1'],
        maxAckPending: 10,
      });
      expect(stream.group?.leader).toBeTruthy();
    }
    const r1 = streams.filter((stream) => stream.name === 'R1');
    expect(r1).toHaveLength(1);
    expect(r1[0]?.group?.replicas).toEqual([]);
    const mirror = streams.find((stream) => stream.name === 'MIRROR');
    expect(mirror?.config).toMatchObject({ mirrorOf: 'R3', storage: 'memory', maxAge: 'unlimited' });
    expect(mirror?.mirror?.name).toBe('R3');
    expect(streams.find((stream) => stream.name === 'SOURCING')?.config?.sourcesOf).toEqual(['R1']);
  });

  it('JSZ with streams only leaves configuration and consumers unknown, not empty', () => {
    const accounts = all(jszReply, recording.replies('JSZ streams')).flatMap((reply) => reply.accounts);
    const streams = accounts.flatMap((account) => account.streams);
    expect(streams.length).toBeGreaterThanOrEqual(8);
    for (const stream of streams) expect(stream).toMatchObject({ config: null, consumers: null });
  });

  it('ACCOUNT.JSZ has one account, and reservations of 2^64 - 1 are unlimited', () => {
    for (const reply of all(accountJszReply, recording.replies('ACCOUNT.JSZ'))) {
      expect(reply.account).toMatchObject({ id: 'APP', reservedMemory: 'unlimited', reservedStorage: 'unlimited' });
      expect(reply.account.streams.length).toBeGreaterThanOrEqual(2);
    }
  });

  it('ACCOUNT.JSZ for an unknown account is an error response from every server, not undecodable', () => {
    const problems = recording.replies('ACCOUNT.JSZ refused').map((reply) => accountJszReply.read(bytes(reply)));
    expect(problems).toHaveLength(3);
    for (const problem of problems) {
      expect(problem).toMatchObject({
        ok: false,
        error: { kind: 'refused', refusal: { what: 'ACCOUNT.JSZ', code: 500, errorCode: null } },
      });
    }
  });

  it('IDZ is available from 2.10 on', () => {
    const names = all(idzReply, recording.replies('IDZ')).map((reply) => reply.name);
    expect(names.sort()).toEqual(is29 ? [] : three);
  });

  it('ROUTEZ reports the remote ID and the round-trip time in ms', () => {
    const routes = all(routezReply, recording.replies('ROUTEZ')).flatMap((reply) => reply.routes);
    expect(routes).toHaveLength(is29 ? 6 : 24);
    for (const route of routes) {
      expect(route.remoteId).toMatch(/^N[A-Z0-9]{55}$/);
      expect(route.remote === null).toBe(is29);
      expect(route.rtt).toBeGreaterThan(0);
      expect(route.rtt).toBeLessThan(1000);
    }
  });

  it('GATEWAYZ and LEAFZ are empty without gateways and leaf nodes', () => {
    for (const reply of all(gatewayzReply, recording.replies('GATEWAYZ'))) {
      expect(reply).toMatchObject({ outbound: [], inbound: [] });
    }
    for (const reply of all(leafzReply, recording.replies('LEAFZ'))) expect(reply.leafs).toEqual([]);
  });

  it('ACCOUNTZ lists the accounts', () => {
    for (const reply of all(accountzReply, recording.replies('ACCOUNTZ'))) {
      expect(reply.systemAccount).toBe('$SYS');
      expect([...reply.accounts].sort()).toEqual(expect.arrayContaining(['$SYS', 'APP', 'ORDERS']));
    }
  });

  it('HEALTHZ from a healthy server lists no errors', () => {
    for (const reply of all(healthzReply, recording.replies('HEALTHZ'))) {
      expect(reply).toMatchObject({ status: 'ok', errors: [] });
    }
  });

  it("RAFTZ shows the meta group, and an account's groups on request", () => {
    const meta = all(raftzReply, recording.replies('RAFTZ')).flatMap((reply) => reply.groups);
    expect(meta.map((node) => node.group)).toEqual(is29 ? [] : ['_meta_', '_meta_', '_meta_']);
    expect(meta.filter((node) => node.state === 'leader')).toHaveLength(is29 ? 0 : 1);
    const groups = all(raftzReply, recording.replies('RAFTZ APP')).flatMap((reply) => reply.groups);
    expect(groups).toHaveLength(is29 ? 0 : 9);
    for (const node of groups) expect(node).toMatchObject({ account: 'APP', size: 3, quorumNeeded: 2 });
    for (const node of groups.filter((other) => other.state === 'leader')) {
      expect(node.peers.map((peer) => peer.lastSeen !== null && peer.lastReplicated !== null)).toEqual([true, true]);
    }
  });

  it('CONNZ lists connections with their addresses, and their users unless these might be tokens', () => {
    const replies = all(connzReply, recording.replies('CONNZ'));
    const connections = replies.flatMap((reply) => reply.connections);
    const users = replies[0]?.server.version === '2.10.27' ? [null, null] : ['admin', 'app'];
    expect(connections.map((connection) => connection.user).sort()).toEqual(users);
    expect(connections.map((connection) => connection.ip)).toEqual(['192.0.2.1', '192.0.2.1']);
  });

  it('USER.INFO identifies the current user, from 2.10 on', () => {
    expect(all(userInfoReply, recording.replies('USER.INFO'))).toMatchObject(
      is29 ? [] : [{ user: 'admin', account: '$SYS', permissions: null, expiresIn: null }],
    );
  });

  it('STREAM.NAMES is a page of names', () => {
    expect(all(streamNamesPage, recording.replies('STREAM.NAMES'))).toEqual([
      { total: 4, offset: 0, limit: 1024, names: ['MIRROR', 'R1', 'R3', 'SOURCING'] },
    ]);
  });

  it('a JetStream API error is decoded with its own error code', () => {
    expect(apiInfoReply.decode(recording.replies('JS API refused')[0])).toMatchObject({
      error: { kind: 'refused', refusal: { code: 503, errorCode: 10039, server: null } },
    });
    expect(streamNamesPage.decode(recording.replies('STREAM.INFO missing')[0])).toMatchObject({
      error: { kind: 'refused', refusal: { code: 404, errorCode: 10059, description: 'stream not found' } },
    });
  });

  it('META.LEADER.STEPDOWN is accepted', () => {
    expect(all(successReply, recording.replies('STEPDOWN'))).toEqual([{ accepted: true }]);
  });

  it('advisories report the leader', () => {
    const prefix = '$JS.EVENT.ADVISORY';
    expect(advisoryEvent.decode(recording.event(`${prefix}.STREAM.LEADER_ELECTED.R3`))).toMatchObject({
      value: {
        kind: 'leaderElected',
        account: 'APP',
        stream: 'R3',
        consumer: null,
        leader: expect.stringMatching(/^n\d$/) as string,
      },
    });
    expect(advisoryEvent.decode(recording.event(`${prefix}.CONSUMER.LEADER_ELECTED.R3.PULL`))).toMatchObject({
      value: { kind: 'leaderElected', account: 'APP', stream: 'R3', consumer: 'PULL' },
    });
    expect(advisoryEvent.decode(recording.event(`APP.${prefix}.STREAM.DELETED.GONE`))).toMatchObject({
      value: { kind: 'assetChanged', stream: 'GONE', action: 'deleted', account: null },
    });
  });

  it('an imported advisory has the same ID and no account', () => {
    const subject = '$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.R3';
    const [plain, imported] = all(advisoryEvent, [recording.event(subject), recording.event(`APP.${subject}`)]);
    expect(plain).toMatchObject({ account: 'APP' });
    expect(imported).toEqual({ ...plain, account: null });
  });

  it('every recorded advisory has a known type', () => {
    const advisories = recording.events.filter((event) => JSON.stringify(event).includes('io.nats.jetstream.advisory'));
    expect(all(advisoryEvent, advisories).filter((advisory) => advisory.kind === 'other')).toEqual([]);
    expect(advisories.length).toBeGreaterThan(8);
  });

  it('events report shutdowns and load', () => {
    expect(departureEvent.decode(recording.event('$SYS.SERVER.*.SHUTDOWN'))).toMatchObject({
      value: { name: expect.stringMatching(/^n[23]$/) as string, version: recording.version },
    });
    expect(all(statszReply, [recording.event('$SYS.SERVER.*.STATSZ')])).toHaveLength(1);
  });
});

describe('the meta leader election', () => {
  it('names a peer ID, whereas every other election names a server', () => {
    const event = newest.event('$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED');
    expect(advisoryEvent.decode(event)).toMatchObject({
      value: { kind: 'metaLeaderElected', leader: expect.stringMatching(/^\w{8}$/) as string },
    });
  });
});

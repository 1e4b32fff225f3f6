import '#testing/engine/websocket.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { planLeadersOff, stepOf } from '#domain/actions/leaders/leaders.ts';
import { runSteps, type SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { clusterName, serverName, type ServerName } from '#domain/base/ids.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { leaderOf, operate, sequencePort } from '#testing/engine/operate.ts';
import { createCommands } from './create-commands.ts';

interface Connz {
  readonly connections?: readonly { readonly cid: number; readonly name?: string; readonly type?: string }[];
}

interface Jsz {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly config?: Record<string, unknown>;
      readonly consumer_detail?: readonly { readonly name: string; readonly cluster?: { readonly leader?: string } }[];
    }[];
  }[];
}

describeLines('2.10', '2.9')('on five %s servers', (line) => {
  // Without an import of the account's API (2.9 rejects it as a cycle), only requests handled by the meta leader work.
  const hasAccess = line !== '2.9';
  const knowsServerCalls = line !== '2.9';
  const knowsPreferred = isAtLeast(line, 2, 11);
  // Before 2.10.9, a crash soon after a move loses the replica.
  const keepsMoved = line !== '2.9';
  const whereReached = hasAccess ? it : () => undefined;
  let cluster: Cluster;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { api, publish, copies: replicas, copiesOn: replicasOn, permitted, refusalOf, refusedFor, run } = operated;
  const allRead = (rows: readonly StreamModel[]) => rows.length === 6 && rows.every(({ config }) => config !== null);
  const connected = (before?: () => Promise<void>, ready = allRead) => operated.connected(ready, before);

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path });
    await cluster.waitUntilHealthy();
    const streams = [
      ['ONE', 1],
      ['THREE', 3],
      // Leaves three servers in at least two zones, so a tag can distinguish them wherever the replicas are placed.
      ['MOVED', 2],
      ['DEAD', 3],
      ['SCALED', 1],
      ['WIDE', 5],
    ] as const;
    for (const [name, replicas] of streams) {
      // Beyond the safe integer range of a JSON parser; the value must round-trip unchanged.
      const more = name === 'SCALED' ? { max_age: 9_007_199_254_740_992, description: 'as it was' } : {};
      await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: replicas, ...more });
    }
    await Promise.all(streams.map(([name]) => publish(name, 100)));
    const consumer = { durable_name: 'C', ack_policy: 'explicit', num_replicas: 3 };
    await api('CONSUMER.DURABLE.CREATE.THREE.C', { stream_name: 'THREE', config: consumer });
  }, 240_000);
  afterAll(() => cluster.dispose());
  afterEach(() => operated.closePages());

  async function moveMetaLeaderOff(server: string): Promise<void> {
    const isElsewhere = async () => {
      if ((await cluster.waitForMetaLeader()) !== server) return true;
      await request(cluster.server(server).clientPort, cluster.logins.admin, '$JS.API.META.LEADER.STEPDOWN');
      return false;
    };
    await waitFor(isElsewhere, { what: 'another meta leader', intervalMs: 500 });
  }

  /** Lists the clients of a server through its monitoring port. */
  async function clientsAt(server: string) {
    const connz = (await cluster.monitor(server, '/connz')) as Connz;
    return connz.connections ?? [];
  }

  /** The server that reports itself as the consumer's leader on its monitoring port. */
  async function consumerLeader(name: string): Promise<string | undefined> {
    for (const { name: server } of cluster.servers) {
      const { account_details: accounts = [] } = (await cluster.monitor(server, '/jsz?consumers=true')) as Jsz;
      const details = accounts.flatMap(({ stream_detail: streams }) => streams ?? []);
      const found = details.flatMap(({ consumer_detail: own }) => own ?? []).find((one) => one.name === name);
      if (found?.cluster?.leader === server) return server;
    }
    return undefined;
  }

  /** The configuration from the leader's monitoring port, without the metadata that servers add. */
  async function configOf(name: string): Promise<Record<string, unknown>> {
    const [leader] = (await replicas(name)).filter(({ leads }) => leads);
    const jsz = (await cluster.monitor(leader!.server, '/jsz?streams=true&config=true')) as Jsz;
    const details = (jsz.account_details ?? []).flatMap(({ stream_detail: streams }) => streams ?? []);
    return { ...details.find((stream) => stream.name === name)!.config!, metadata: null };
  }

  whereReached(
    'a stream leader steps down, with and without a preferred successor',
    async () => {
      const { page, row, until } = await connected();
      await until((stream) => stream.health === 'healthy', 'THREE', 'a healthy stream');
      const { key } = row('THREE')!;
      const before = leaderOf(row('THREE'));
      const outcome = await run(page, { kind: 'streamStepDown', stream: key, preferred: null });
      if (outcome.kind !== 'verified' || outcome.result.kind !== 'leads') throw new Error(JSON.stringify(outcome));
      expect(outcome.result.leader).not.toBe(before);
      const leaders = (await replicas('THREE')).filter(({ leads }) => leads).map(({ server }) => server);
      expect(leaders).toEqual([outcome.result.leader]);
      const preferred = row('THREE')!
        .replicas.map(({ server }) => server)
        .find((name) => name !== leaders[0])!;
      const wish = { kind: 'streamStepDown', stream: key, preferred } as const;
      if (!knowsPreferred) {
        expect(await refusalOf(page, wish)).toBe('versionTooOld');
        return;
      }
      expect(await run(page, wish)).toMatchObject({ kind: 'verified', result: { leader: preferred } });
      expect((await replicas('THREE')).find(({ leads }) => leads)?.server).toBe(preferred);
    },
    60_000,
  );

  it('the meta leader steps down in favour of a server in its cluster, and of one with a tag', async () => {
    const { page, row, until } = await connected();
    await until((stream) => stream.health === 'healthy', 'WIDE', 'a model');
    const { domain } = row('WIDE')!;
    const before = await cluster.waitForMetaLeader();
    const name = clusterName(cluster.clusterName);
    const inCluster = { kind: 'metaStepDown', domain, preferred: null, within: { kind: 'cluster', name } } as const;
    const outcome = await run(page, inCluster);
    if (outcome.kind !== 'verified' || outcome.result.kind !== 'leads') throw new Error(JSON.stringify(outcome));
    const after = await cluster.waitForMetaLeader();
    expect(after).toBe(outcome.result.leader);
    expect(after).not.toBe(before);
    // Zones a and b have two servers each, so there is a candidate whichever server is the leader.
    const withTag = { kind: 'metaStepDown', domain, preferred: null, within: { kind: 'tag', tag: 'az:b' } } as const;
    if (!knowsPreferred) {
      expect(await refusalOf(page, withTag)).toBe('versionTooOld');
      return;
    }
    expect(await run(page, withTag)).toMatchObject({ kind: 'verified' });
    expect(['n2', 'n5']).toContain(await cluster.waitForMetaLeader());
  }, 60_000);

  whereReached(
    'a consumer leader steps down',
    async () => {
      const { page, row, until } = await connected();
      await until((stream) => stream.health === 'healthy', 'THREE', 'a healthy stream');
      const consumers = page.watch('consumers', { stream: row('THREE')!.key });
      const led = (rows: readonly ConsumerModel[]) => rows[0]?.group.leadership.kind === 'led';
      await consumers.until(led, 'a consumer with a leader');
      const outcome = await run(page, {
        kind: 'consumerStepDown',
        consumer: consumers.rows()[0]!.key,
        preferred: null,
      });
      expect(outcome).toMatchObject({ kind: 'verified', result: { kind: 'leads' } });
    },
    60_000,
  );

  whereReached(
    'all leaders on a server step down in turn, and none returns to it',
    async () => {
      const { page, streams } = await connected();
      const healthy = (rows: readonly StreamModel[]) => rows.every(({ health }) => health === 'healthy');
      const servers = page.watch('servers');
      await servers.until((rows) => rows.every(({ version: known }) => known !== null), 'servers');
      const consumers = page.watch('consumers');
      const isReady = () => healthy(streams.rows()) && leaderOf(consumers.rows()[0]) !== null;
      await waitFor(isReady, { what: 'healthy streams, and a consumer with a leader' });
      const [consumer] = consumers.rows();
      const from = leaderOf(consumer)!;
      const plan = planLeadersOff(
        {
          servers: servers.rows(),
          streams: streams.rows(),
          consumers: consumers.rows(),
          rateOf: () => 1,
          isReached: () => true,
        },
        from,
      );
      expect(plan.moves.map((move) => move.consumer?.name)).toContain(consumer!.name);
      const steps = plan.moves.map((move) => stepOf(move, knowsPreferred));
      const ends: SequenceStepState[] = [];
      await runSteps(steps, sequencePort(page), (index, state) => void (ends[index] = state));
      expect(ends.map(({ kind }) => kind)).toEqual(steps.map(() => 'verified'));
      for (const { stream, consumer: own, to } of plan.moves) {
        const [leader] = (await replicas(stream.name)).filter(({ leads }) => leads);
        const name = own === null ? leader?.server : await consumerLeader(own.name);
        if (knowsPreferred) expect(name).toBe(to);
        else expect(name).not.toBe(from);
      }
    },
    90_000,
  );

  it("a client is asked to reconnect and then disconnected, but never the console's own connection", async () => {
    const { page } = await connected();
    const server = (await page.watch('servers').until((rows) => rows.every(({ id }) => id !== null), 'servers'))[0]!;
    const idle = connect(cluster.server(server.name).clientPort, '127.0.0.1');
    const { user, password } = cluster.logins.app;
    idle.write(
      `CONNECT ${JSON.stringify({ user, pass: password, name: 'idle', verbose: false, protocol: 1 })}\r\nPING\r\n`,
    );
    const closed = new Promise((resolve) => void idle.on('close', resolve));
    const heard: string[] = [];
    idle.on('data', (chunk) => void heard.push(chunk.toString()));
    idle.on('error', () => undefined);
    const seen = async () => (await clientsAt(server.name)).find(({ name }) => name === 'idle')?.cid;
    const cid = await waitFor(seen, { what: 'the client' });
    if (!knowsServerCalls) {
      expect(await refusalOf(page, { kind: 'clientClose', server: server.name, cid })).toBe('versionTooOld');
      idle.destroy();
      return;
    }
    // The client is notified and stays connected: disconnecting is up to the client.
    const nudged = await run(page, { kind: 'clientNudge', server: server.name, cid });
    expect(nudged).toEqual({ kind: 'notVerified', reason: 'stillConnected' });
    expect(heard.join('')).toContain('"ldm":true');
    const ended = await run(page, { kind: 'clientClose', server: server.name, cid });
    expect(ended).toMatchObject({ kind: 'verified', result: { kind: 'clientGone', cid } });
    await closed;
    expect((await clientsAt(server.name)).map(({ name }) => name)).not.toContain('idle');
    expect(await refusalOf(page, { kind: 'clientClose', server: server.name, cid })).toBe('clientGone');
    // The console's own connection, on whichever server it is.
    const own = [];
    for (const { name } of cluster.servers)
      for (const { cid, type = '' } of await clientsAt(name))
        own.push({ type, wish: { kind: 'clientClose', server: serverName(name), cid } as const });
    const ofConsole = own.filter(({ type }) => type === 'websocket');
    expect(ofConsole).toHaveLength(1);
    for (const { wish } of ofConsole) await refusedFor(page, wish, 'ownConnection');
  }, 60_000);

  it('a configuration is reloaded; an invalid one is rejected without revealing its path on the host', async () => {
    const { page } = await connected();
    const rows = await page.watch('servers').until((all) => all.every(({ id }) => id !== null), 'servers');
    const { name } = rows[0]!;
    const command = { kind: 'serverReload', server: name } as const;
    if (!knowsServerCalls) {
      expect(await refusalOf(page, command)).toBe('versionTooOld');
      return;
    }
    const loadedAt = async () =>
      ((await cluster.monitor(name, '/varz')) as { config_load_time: string }).config_load_time;
    const before = await loadedAt();
    // Servers report the digest from 2.11 on.
    const changed = isAtLeast(line, 2, 11) ? false : null;
    expect(await run(page, command)).toMatchObject({ kind: 'verified', result: { kind: 'reloaded', changed } });
    const after = await loadedAt();
    expect(after).not.toBe(before);
    const file = join(cluster.dir, name, 'nats.conf');
    const text = readFileSync(file, 'utf8');
    try {
      writeFileSync(file, `${text}\nlogtime: true\n`);
      const other = isAtLeast(line, 2, 11) ? true : null;
      expect(await run(page, command)).toMatchObject({
        kind: 'verified',
        result: { kind: 'reloaded', changed: other },
      });
      const good = await loadedAt();
      writeFileSync(file, `${text}\ninclude "./nowhere.conf"\n`);
      const outcome = await run(page, command);
      if (outcome.kind !== 'failed') throw new Error(JSON.stringify(outcome));
      expect(outcome.description).toContain('…/nowhere.conf');
      expect(outcome.description).not.toContain(cluster.dir);
      expect(await loadedAt()).toBe(good);
    } finally {
      writeFileSync(file, text);
    }
  }, 60_000);

  it('a replica moves to another server with all its messages, as does an R1 stream where the move is crash-safe', async () => {
    const { page, row, until } = await connected();
    for (const name of ['MOVED', 'ONE']) {
      await until((stream) => stream.health === 'healthy', name, 'a healthy stream');
      const from = leaderOf(row(name))!;
      if (name === 'ONE' && !keepsMoved) {
        expect(await refusalOf(page, { kind: 'streamMove', stream: row(name)!.key, from })).toBe('onlyCopyAtRisk');
        continue;
      }
      const outcome = await run(page, { kind: 'streamMove', stream: row(name)!.key, from });
      if (outcome.kind !== 'verified' || outcome.result.kind !== 'copies') throw new Error(JSON.stringify(outcome));
      const held = await replicasOn(name, outcome.result.members);
      expect(outcome.result.members).not.toContain(from);
      expect(held.map(({ messages }) => messages)).toEqual(held.map(() => 100));
    }
  }, 90_000);

  it("a replica moves to a server with the requested tag, and the stream's placement is unchanged", async () => {
    const { page, row, until } = await connected();
    const name = keepsMoved ? 'ONE' : 'MOVED';
    await until((stream) => stream.health === 'healthy', name, 'a healthy stream');
    const wish = { kind: 'streamMove', stream: row(name)!.key, from: leaderOf(row(name))! } as const;
    const before = row(name)!.replicas.map(({ server }) => server!);
    const { effect } = await permitted(page, wish);
    if (effect.kind !== 'copyGoes' || typeof effect.tags !== 'object') throw new Error(JSON.stringify(effect));
    const [first] = effect.candidates;
    // A zone that the meta leader would not choose on its own.
    const { tag, servers } = effect.tags.find((choice) => !choice.servers.includes(first!))!;
    const outcome = await run(page, { ...wish, tag });
    if (outcome.kind !== 'verified' || outcome.result.kind !== 'copies') throw new Error(JSON.stringify(outcome));
    const held = await replicasOn(name, outcome.result.members);
    expect(held.map(({ messages }) => messages)).toEqual(before.map(() => 100));
    const [newcomer] = held.filter(({ server }) => !before.includes(server));
    expect(servers).toContain(newcomer!.server);
    expect((await configOf(name))['placement']).toBeUndefined();
  }, 60_000);

  it('a move to a frozen server is cancelled, even if it left the stream without a leader', async () => {
    const target = 'n3';
    const port = cluster.server('n1').clientPort;
    const { admin } = cluster.logins;
    await moveMetaLeaderOff(target);
    const config = { name: 'HELD', subjects: ['HELD.>'], num_replicas: 1 };
    await api('STREAM.CREATE.HELD', { ...config, placement: { tags: ['az:a'] } });
    await publish('HELD', 100);
    await api('STREAM.UPDATE.HELD', config);
    const { page, row, until } = await connected(undefined, (rows) => rows.length === 7);
    await until((stream) => stream.health === 'healthy', 'HELD', 'a healthy stream');
    const home = leaderOf(row('HELD'))!;
    await cluster.freeze(target);
    try {
      // Sent directly: the meta leader still considers the target available, whereas the console would refuse.
      const move = { server: home, tags: ['az:c'] };
      // Nobody replies during an election, and the frozen server may have won one since it was checked.
      await waitFor(() => request(port, admin, '$JS.API.ACCOUNT.STREAM.MOVE.APP.HELD', move), { what: 'the move' });
      const stuck = isAtLeast(line, 2, 11) ? 'catchingUp' : 'noQuorum';
      await until((stream) => stream.health === stuck, 'HELD', 'a move that does not go on');
      const outcome = await run(page, { kind: 'streamCancelMove', stream: row('HELD')!.key });
      expect(outcome).toMatchObject({ kind: 'verified', result: { kind: 'settled' } });
      const held = await replicasOn('HELD', [home]);
      expect(held).toMatchObject([{ server: home, leads: true, messages: 100 }]);
    } finally {
      await cluster.thaw(target);
      await api('STREAM.DELETE.HELD');
    }
  }, 90_000);

  whereReached(
    'a stream scales to three replicas and back to one, keeping its messages and other settings',
    async () => {
      const { page, row, until } = await connected();
      await until((stream) => stream.health === 'healthy', 'SCALED', 'a healthy stream');
      const { key } = row('SCALED')!;
      expect(await refusalOf(page, { kind: 'streamScale', stream: key, replicas: 1 })).toBe('sameReplicas');
      const before = await configOf('SCALED');
      for (const replicas of [3, 1]) {
        const outcome = await run(page, { kind: 'streamScale', stream: key, replicas });
        if (outcome.kind !== 'verified' || outcome.result.kind !== 'copies') throw new Error(JSON.stringify(outcome));
        const held = await replicasOn('SCALED', outcome.result.members);
        expect(held.map(({ messages }) => messages)).toEqual(Array(replicas).fill(100));
        expect(await configOf('SCALED')).toEqual({ ...before, num_replicas: replicas });
      }
    },
    90_000,
  );

  whereReached(
    'a step-down during which the followers freeze is not verified, and reports that there is no leader',
    async () => {
      const frozen: ServerName[] = [];
      const { page, row, until } = await connected(async () => {
        for (const name of frozen) await cluster.freeze(name);
      });
      await until((stream) => stream.health === 'healthy', 'DEAD', 'a healthy stream');
      const { key, replicas: all } = row('DEAD')!;
      frozen.push(...all.flatMap(({ server, role }) => (role === 'follower' && server !== null ? [server] : [])));
      try {
        const outcome = await run(page, { kind: 'streamStepDown', stream: key, preferred: null });
        expect(outcome).toEqual({ kind: 'notVerified', reason: 'leaderless' });
      } finally {
        for (const name of frozen) await cluster.thaw(name);
      }
    },
    90_000,
  );

  it('a replica is neither moved nor removed when every server already holds one', async () => {
    const { page, row, until } = await connected();
    await until((stream) => stream.health === 'healthy', 'WIDE', 'a healthy stream');
    const { key } = row('WIDE')!;
    const [first] = row('WIDE')!.replicas.map(({ server }) => server!);
    // Other reasons may apply until the servers that were just frozen have rejoined.
    await refusedFor(page, { kind: 'streamMove', stream: key, from: first! }, 'noRoomElsewhere');
    await refusedFor(page, { kind: 'streamCancelMove', stream: key }, 'notChanging');
    if (hasAccess) await refusedFor(page, { kind: 'streamPeerRemove', stream: key, server: first! }, 'copyAnswers');
  }, 60_000);

  whereReached(
    'a dead replica is removed and recreated on another server; the removal is refused if there is none',
    async () => {
      const { page, row, until } = await connected();
      await until((stream) => stream.health === 'healthy', 'DEAD', 'a healthy stream');
      const dead = row('DEAD')!.replicas.find(({ role }) => role === 'follower')!.server!;
      const only = row('ONE')!.replicas[0]!.server!;
      await cluster.kill(dead);
      try {
        await until((stream) => stream.health === 'reduced', 'DEAD', 'a replica that is not responding');
        await until((stream) => stream.health === 'reduced', 'WIDE', 'a leader of the other');
        // The dead server may have been the meta leader; until a new one is elected, that is the reason for the
        // refusal.
        const eviction = (name: string, server: ServerName) =>
          ({ kind: 'streamPeerRemove', stream: row(name)!.key, server }) as const;
        await refusedFor(page, eviction('WIDE', dead), 'noRoomElsewhere');
        await refusedFor(page, eviction('ONE', only), 'oneCopy', 'notReported', 'leaderSilent');
        const outcome = await run(page, { kind: 'streamPeerRemove', stream: row('DEAD')!.key, server: dead });
        if (outcome.kind !== 'verified' || outcome.result.kind !== 'copies') throw new Error(JSON.stringify(outcome));
        expect(outcome.result.members).not.toContain(dead);
        const held = await replicasOn('DEAD', outcome.result.members);
        expect(held.map(({ messages }) => messages)).toEqual([100, 100, 100]);
      } finally {
        await cluster.start(dead);
      }
    },
    120_000,
  );

  whereReached(
    'a stream is deleted, even if its only replica is on a dead server and the request gets no response',
    async () => {
      for (const name of ['PLAIN', 'GONE'])
        await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: 1 });
      const { page, row, until } = await connected(undefined, (rows) => rows.length === 8);
      await until((stream) => stream.health === 'healthy', 'PLAIN', 'a healthy stream');
      const deletion = (name: string): Command => ({ kind: 'streamDelete', stream: row(name)!.key });
      expect(await run(page, deletion('PLAIN'))).toMatchObject({ kind: 'verified', result: { kind: 'deleted' } });
      await replicasOn('PLAIN', []);
      const [{ server } = { server: serverName('') }] = await replicas('GONE');
      await cluster.kill(server);
      try {
        await until((stream) => stream.health === 'unreachable', 'GONE', 'an unreachable stream');
        expect(await run(page, deletion('GONE'))).toMatchObject({ kind: 'verified', result: { kind: 'deleted' } });
      } finally {
        await cluster.start(server);
      }
      // The server drops the stream when it returns; 2.10 may do so only in its check for orphans, 30 s later.
      await waitFor(async () => (await replicas('WIDE')).length === 5, {
        what: 'the replicas of the restarted server',
      });
      await waitFor(async () => (await replicas('GONE')).length === 0, { what: 'no replica', timeoutMs: 60_000 });
    },
    180_000,
  );

  it('a dead server is removed from the meta group once the data loss is confirmed, and a running one is not', async () => {
    const { page, row, until } = await connected();
    await until((stream) => stream.health === 'healthy', 'ONE', 'a healthy stream');
    const name = row('ONE')!.replicas[0]!.server!;
    // The cluster chooses where the other R1 stream is placed, so ask the servers which streams will be lost.
    const lost: { account: string; name: string }[] = [];
    for (const stream of ['ONE', 'SCALED']) {
      const held = await replicas(stream);
      if (held.every(({ server }) => server === name)) lost.push({ account: 'APP', name: stream });
    }
    const given = lost.length;
    const command = (streams: number, target: ServerName = name): Command => ({
      kind: 'serverRemove',
      domain: row('ONE')!.domain,
      target: { kind: 'server', name: target },
      givenUp: { streams, accounts: hasAccess ? [] : ['APP', 'ORDERS', 'MON', '$SYS'] },
    });
    expect(await refusalOf(page, command(given))).toBe('serverAnswers');
    // 2.9 does not always elect a new meta leader after the old one crashes.
    if (line === '2.9') await moveMetaLeaderOff(name);
    await cluster.kill(name);
    await until((stream) => stream.health === 'unreachable', 'ONE', 'an unreachable stream');
    await until((stream) => stream.group.leadership.kind === 'led', 'WIDE', 'a leader', 30_000);
    const plan = await permitted(page, command(given));
    expect(plan.effect).toMatchObject({ lost: expect.arrayContaining(lost) as unknown, after: { of: 4, need: 3 } });
    expect(await refusalOf(page, command(given - 1))).toBe('streamsLost');
    if (hasAccess) {
      // Opened after the kill: no server reports the stream, but its account lists it.
      const named = (rows: readonly StreamModel[]) => rows.some(({ source }) => source === 'named');
      const later = await connected(undefined, named);
      const eviction = { kind: 'streamPeerRemove', stream: row('ONE')!.key, server: name } as const;
      await refusedFor(later.page, eviction, 'notReported');
      await refusedFor(later.page, command(given - 1), 'streamsLost');
    }
    expect(await run(page, command(given))).toMatchObject({ kind: 'verified', result: { kind: 'removed', of: 4 } });
    const leader = await cluster.waitForMetaLeader();
    const { meta_cluster: meta } = (await cluster.monitor(leader, '/jsz')) as {
      meta_cluster?: { cluster_size?: number };
    };
    expect(meta?.cluster_size).toBe(4);
  }, 120_000);
});

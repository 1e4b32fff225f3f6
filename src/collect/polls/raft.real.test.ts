import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { accountId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { RaftNode } from '#domain/replies/raftz.ts';
import { systemClock } from '#engine/system-clock.ts';
import { connectTransport } from '#transport/connect.ts';
import type { Transport } from '#transport/transport.ts';
import { createIngest } from '#collect/intake/ingest.ts';
import { IntakeRecording } from '#collect/intake/recording.ts';
import { accountStreams, raftGroup } from '#collect/rounds/requests.ts';
import { runRound, type RoundSpec } from '#collect/rounds/round.ts';

const app = accountId('APP');

describeLines('2.9')('Raft logs reported by nats-server %s', (line) => {
  const knows = line !== '2.9';
  const taken: Observation[] = [];
  const clock = systemClock();
  const take = createIngest(new IntakeRecording(), (observations) => taken.push(...observations));
  const everybody = new Set(['n1', 'n2', 'n3', 'n4', 'n5'].map(serverName));
  let cluster: Cluster;
  let transport: Transport;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path });
    await cluster.waitUntilHealthy();
    const create = { name: 'S', subjects: ['s.>'], num_replicas: 3 };
    const port = cluster.server('n1').clientPort;
    await waitFor(
      async () => {
        const reply: unknown = await request(port, cluster.logins.app, '$JS.API.STREAM.CREATE.S', create);
        return typeof reply === 'object' && reply !== null && !('error' in reply);
      },
      { what: 'a stream' },
    );
    // The stream's subject takes a moment to propagate after the stream is created.
    const publish = (count: number) => () => request(port, cluster.logins.app, 's.x', { count });
    for (let count = 0; count < 20; count += 1) await waitFor(publish(count), { what: 'an acknowledgement' });
    const { user, password } = cluster.logins.admin;
    const connected = await connectTransport(
      {
        urls: cluster.servers.map(({ wsUrl }) => wsUrl),
        credentials: { kind: 'password', user, password },
        inboxPrefix: null,
      },
      clock,
      new AbortController().signal,
    );
    if (!connected.ok) throw new Error(connected.error.code);
    transport = connected.value;
  });

  afterAll(async () => {
    transport.close();
    await cluster.dispose();
  });

  function ask(spec: Omit<RoundSpec, 'expected'>) {
    return runRound(
      { transport, clock, take, allowanceOf: () => 0, signal: new AbortController().signal },
      { ...spec, expected: everybody },
    );
  }

  /** The name of the stream's Raft group, as reported by its leader. */
  async function groupOf(): Promise<string | null> {
    // A server that misses one poll is included in the next.
    await waitFor(async () => (await ask(accountStreams(app, 'consumers'))).answered.size === everybody.size, {
      what: 'all five servers',
    });
    const details = taken.flatMap((one) => (one.kind === 'accountPlacement' ? one.account.streams : []));
    return (
      details.findLast(({ name, group }) => name === streamName('S') && group?.raftGroup != null)?.group?.raftGroup ??
      null
    );
  }

  /** The Raft state that each peer reports, by server. */
  async function nodes(group: string): Promise<ReadonlyMap<string, RaftNode>> {
    const from = taken.length;
    await ask(raftGroup(app, group));
    return nodesIn(taken.slice(from));
  }

  function nodesIn(observations: readonly Observation[]): ReadonlyMap<string, RaftNode> {
    return new Map(
      observations.flatMap((one) =>
        one.kind === 'raft' ? one.reply.groups.map((node) => [one.reply.server.name, node] as const) : [],
      ),
    );
  }

  const leadersIn = (peers: ReadonlyMap<string, RaftNode>) =>
    [...peers.values()].filter(({ state }) => state === 'leader');

  function asText(members: ReadonlyMap<string, RaftNode>) {
    const all = [...members.values()];
    const [leader] = leadersIn(members);
    const peers = (leader?.peers ?? []).filter(({ name }) => members.has(name ?? ''));
    const queues = all.flatMap((one) => [one.applyQueue, one.proposalQueue, one.entryQueue, one.responseQueue]);
    return {
      members: members.size,
      leaders: leadersIn(members).length,
      logs: new Set(all.map(({ committed, lastIndex, term }) => `${committed} ${lastIndex} ${term}`)).size,
      isBegun: all.every(({ firstIndex }) => firstIndex !== null),
      queued: queues.filter((queue) => queue !== 0).length,
      isApplied: all.every(({ applied }) => applied === leader?.committed),
      areConfirmed: peers.map(({ lastReplicated }) => lastReplicated === leader?.lastIndex),
    };
  }

  if (knows) {
    it("come from the group's peers only, although every server responds", async () => {
      const group = (await groupOf())!;
      expect(group).toMatch(/^S-R3F-/);
      const answers = async () => {
        const from = taken.length;
        const { answered } = await ask(raftGroup(app, group));
        const replies = taken.slice(from);
        return answered.size === everybody.size && leadersIn(nodesIn(replies)).length === 1 ? replies : null;
      };
      const replies = await waitFor(answers, { what: 'all five servers, and one leader' });
      expect(replies.filter(({ kind }) => kind === 'raft')).toHaveLength(5);
      const peers = nodesIn(replies);
      expect(peers.size).toBe(3);
      expect([...peers.values()].every((node) => node.account === app && node.group === group)).toBe(true);
    });

    it("include first, applied, committed and last index, term, queues and, on the leader, each peer's confirmed index", async () => {
      const group = (await groupOf())!;
      // Each peer reports at a different instant, so they agree only once the group is idle.
      const alike = { timeout: 30_000, interval: 50 };
      await expect
        .poll(async () => asText(await nodes(group)), alike)
        .toEqual({
          ...{ members: 3, leaders: 1, logs: 1, isBegun: true, queued: 0 },
          ...{ isApplied: true, areConfirmed: [true, true] },
        });
    });

    it('are empty for an unknown group or account', async () => {
      expect((await nodes('S-R3F-none')).size).toBe(0);
      const from = taken.length;
      await ask(raftGroup(accountId('NOBODY'), 'S-R3F-none'));
      const groups = taken.slice(from).flatMap((one) => (one.kind === 'raft' ? one.reply.groups : []));
      expect(groups).toEqual([]);
    });
  } else {
    it('are unavailable: no server responds and the group has no name', async () => {
      expect(await groupOf()).toBeNull();
      const { answered, failure } = await ask(raftGroup(app, 'S-R3F-any'));
      expect(answered.size).toBe(0);
      expect(failure?.code).toMatch(/noResponders|timeout/);
    });
  }
});

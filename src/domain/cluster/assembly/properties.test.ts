import { describe, expect } from 'vitest';
import { cluster, history } from '#testing/arbitrary.ts';
import { at, live } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { fold, modelOf, Replay } from '#testing/replay.ts';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { presenceClass } from '#domain/cluster/model/presence.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import { assemble } from './assemble.ts';

const shuffled = <T>(list: readonly T[]) => fc.shuffledSubarray([...list], { minLength: list.length });

describe('the model', () => {
  test.prop([
    history.chain((polls) => {
      const all = polls.flat();
      return fc.tuple(fc.constant(polls), shuffled(all), fc.subarray([...all]));
    }),
  ])('is the same for reordered and duplicated observations', ([polls, order, again]) => {
    const now = polls.length * 2_000 - 1_500;
    expect(modelOf([...order, ...again], now)).toEqual(modelOf(polls.flat(), now));
  });

  test.prop([history])(
    'is unaffected by dropping responses superseded by two newer ones from the same server',
    (polls) => {
      const now = polls.length * 2_000 - 1_500;
      const all = polls.flat();
      const needed = all.filter((observation, index) => newerOfServer(observation, all.slice(index + 1)) < 2);
      expect(modelOf(needed, now)).toEqual(modelOf(all, now));
    },
  );

  test.prop([history])('is the same whether built incrementally or at once', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => {
      const ms = index * 2_000 + 500;
      replay.then(ms, poll);
      const inventory = replay.picture.inventory;
      const fresh = assemble(fold([live(), ...polls.slice(0, index + 1).flat()]), inventory, null, at(ms));
      // Without its predecessors, a model can only estimate when an election began, and so whether it is stuck.
      if (stuckStreams(replay.model, at(ms)) !== stuckStreams(fresh, at(ms))) return;
      expect(visible(replay.model)).toEqual(visible(fresh));
    });
  });

  test.prop([history])('keeps the identity of every row when no new data arrives', (polls) => {
    const facts = fold([live(), ...polls.flat()]);
    const now = polls.length * 2_000 - 1_500;
    const first = assemble(facts, emptyInventory(), null, at(now));
    const second = assemble(facts, emptyInventory(), first, at(now + 10));
    expect(second.streams).toBe(first.streams);
    expect(second.servers).toBe(first.servers);
    expect(second.metas).toBe(first.metas);
    expect(second.accounts).toBe(first.accounts);
    expect(second.rounds).toBe(first.rounds);
    expect(second.summary).toBe(first.summary);
  });

  const lossy = history.chain((polls) => fc.tuple(fc.constant(polls.length), fc.subarray([...polls.flat()])));
  test.prop([lossy])(
    'never shows an unresponsive server as healthy, whichever responses are lost',
    ([length, observations]) => {
      const model = modelOf(observations, length * 2_000 - 1_500);
      const isUnresponsive = (name: ServerName | null) =>
        name !== null && model.servers.get(name)?.presence.kind !== 'answering';
      for (const stream of model.streams.values()) {
        const { leadership } = stream.group;
        expect(leadership.kind === 'led' && isUnresponsive(leadership.by)).toBe(false);
        for (const replica of stream.replicas.filter(({ server }) => isUnresponsive(server))) {
          expect(replica.mark).toBe('unknown');
          expect(['unknown', 'atMost']).toContain(replica.store.kind);
          expect(replica.log.kind).toBe('unknown');
        }
        if (stream.health === 'healthy')
          expect(stream.replicas.some(({ server }) => isUnresponsive(server))).toBe(false);
      }
      for (const meta of model.metas.values())
        expect(meta.leadership.kind === 'led' && isUnresponsive(meta.leadership.by)).toBe(false);
    },
  );

  test.prop([history])(
    'keeps a stream visible while a server holding it is not responding, unless it was deleted',
    (polls) => {
      const replay = new Replay();
      polls.forEach((poll, index) => {
        const before = replay.model;
        const model = replay.then(index * 2_000 + 500, poll);
        const deleted = poll.some(({ kind }) => kind === 'advisory');
        for (const [key, row] of before.streams) {
          const unresponsive = row.replicas.some(
            ({ server }) => server && model.servers.get(server)?.presence.kind === 'silent',
          );
          if (unresponsive && !deleted) expect(model.streams.has(key)).toBe(true);
        }
      });
    },
  );
});

describe('quorum and fault tolerance', () => {
  test.prop([cluster, fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5'])])('match a brute-force count', (all, killed) => {
    const model = modelOf([...all.poll(0), ...all.kill(...killed).poll(2_000)], 2_100);
    const dead = new Set(killed);
    for (const stream of model.streams.values()) {
      const peers = stream.replicas.flatMap(({ server }) => server ?? []);
      const alive = peers.filter((name) => !dead.has(name));
      const works = (up: readonly string[]) => up.length >= quorumOf(peers.length);
      if (killed.length === 5 || alive.length === 0) continue;
      expect(stream.group.quorum).toEqual({ have: alive.length, need: quorumOf(peers.length), of: peers.length });
      expect(stream.health === 'noQuorum').toBe(!works(alive));
      expect(stream.spare).toBe(spareByHand(alive, works));
    }
    if (killed.length < 5) expect(model.summary.nextLoss).toEqual(nextLossByHand(model, dead));
  });

  test.prop([cluster])('of a healthy cluster count every stream that survives any single failure', (all) => {
    const model = modelOf(all.poll(0), 100);
    const replicated = [...model.streams.values()].filter(({ replicas }) => replicas.length > 1);
    const survivors = replicated.filter(({ replicas }) => replicas.length - 1 >= quorumOf(replicas.length));
    expect(model.summary).toMatchObject({ replicated: replicated.length, surviveOne: survivors.length, noQuorum: 0 });
  });
});

/** Counts later responses of the same kind from the same server. */
function newerOfServer(observation: Observation, later: readonly Observation[]): number {
  const name = serverOf(observation);
  return name === null
    ? 0
    : later.filter((other) => other.kind === observation.kind && serverOf(other) === name).length;
}

function serverOf(observation: Observation): ServerName | null {
  return observation.kind === 'statsz' || observation.kind === 'placement' ? observation.reply.server.name : null;
}

/** The largest n such that any n peers can fail, found by trying all subsets. */
function spareByHand(alive: readonly string[], works: (up: readonly string[]) => boolean): number {
  if (!works(alive)) return 0;
  const subsets = Array.from({ length: 2 ** alive.length }, (_, bits) =>
    alive.filter((_, index) => (bits >> index) & 1),
  );
  const broken = subsets.filter((lost) => !works(alive.filter((name) => !lost.includes(name))));
  return Math.min(...broken.map(({ length }) => length)) - 1;
}

function nextLossByHand(model: ClusterModel, dead: ReadonlySet<string>) {
  const losses = ['n1', 'n2', 'n3', 'n4', 'n5']
    .filter((name) => !dead.has(name))
    .map((name) => ({
      server: serverName(name),
      stops: [...model.streams.values()].filter(stopsWithout(name, dead)).length,
    }))
    .filter(({ stops }) => stops > 0);
  return losses.sort((a, b) => b.stops - a.stops || (a.server < b.server ? -1 : 1));
}

function stopsWithout(name: string, dead: ReadonlySet<string>) {
  return ({ replicas }: StreamModel) => {
    const alive = replicas.filter(({ server }) => server !== null && !dead.has(server));
    const need = quorumOf(replicas.length);
    const after = alive.filter(({ server }) => server !== name);
    return replicas.length > 1 && alive.length >= need && after.length < need;
  };
}

function stuckStreams({ streams }: ClusterModel, now: number): string {
  const stuck = [...streams.values()].filter(
    ({ group: { leadership } }) => leadership.kind === 'electing' && isStuck(leadership, now),
  );
  return stuck
    .map(({ key }) => key)
    .sort()
    .join();
}

/** Everything a page shows. Times and ages may lag while nothing changes, so they are reduced to known or unknown. */
function visible(model: ClusterModel) {
  const streams = [...model.streams].map(([key, row]) => [key, withoutTimes(row)] as const);
  return { streams: new Map(streams), servers: model.servers, summary: model.summary, accounts: model.accounts };
}

function withoutTimes(row: StreamModel) {
  const { leadership, ...group } = row.group;
  const replicas = row.replicas.map((replica) => ({
    ...replica,
    asOf: replica.asOf !== null,
    contact: replica.contact.kind,
    presence: presenceClass(replica.presence),
  }));
  // The time a leader was lost carries over from model to model.
  const lead = leadership.kind === 'led' ? leadership : { kind: leadership.kind };
  return { ...row, asOf: row.asOf !== null, replicas, group: { ...group, leadership: lead } };
}

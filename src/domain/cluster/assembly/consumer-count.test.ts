import { describe, expect, it } from 'vitest';
import { aCluster, aConsumer, at, streamState } from '#testing/builders.ts';
import { modelOf, Replay, streamIn } from '#testing/replay.ts';
import type { JszReply } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';

const peers = ['n1', 'n2', 'n3'];
const three = aCluster()
  .withServers(...peers)
  .withStream('S', peers);
type Lives = Readonly<Record<string, readonly string[]>>;

/** A poll in which each replica counts its local consumers. With `named`, it also lists them. */
function poll(ms: number, lives: Lives, named: boolean, created = 0): readonly Observation[] {
  const counting = (observation: Observation): Observation => {
    if (observation.kind !== 'placement') return observation;
    const own = lives[observation.reply.server.name] ?? [];
    return { ...observation, reply: counted(observation.reply, own, named) };
  };
  return three.changeStream('S', { created }).poll(ms).map(counting);
}

function counted(reply: JszReply, own: readonly string[], named: boolean): JszReply {
  const state = { ...streamState(100), consumers: own.length };
  const consumers = named ? own.map((name) => aConsumer(name)) : null;
  const accounts = reply.accounts.map((account) => ({
    ...account,
    streams: account.streams.map((stream) => ({ ...stream, state, consumers })),
  }));
  return { ...reply, accounts };
}

const consumers = (...observations: (readonly Observation[])[]) =>
  streamIn(modelOf(observations.flat(), 4_100), 'S')?.consumers;

// Measured on three servers: six R1 consumers and one R3. The leader n1 hosts one consumer.
const measured: Lives = { n1: ['all'], n2: ['all', 'a', 'b'], n3: ['all', 'c', 'd', 'e', 'f'] };

describe('the consumers of a stream', () => {
  it("include those on all replicas, not only the leader's", () => {
    expect(consumers(poll(2_000, measured, true))).toEqual({ count: 7, complete: true });
  });

  it("are at least one replica's count while no replica has listed them", () => {
    expect(consumers(poll(2_000, measured, false))).toEqual({ count: 5, complete: false });
  });

  it('stay complete through count-only polls while the counts are unchanged', () => {
    expect(consumers(poll(0, measured, true), poll(2_000, measured, false))).toEqual({ count: 7, complete: true });
  });

  it('are at least those listed by the unchanged replicas once a count changes', () => {
    const more = { ...measured, n1: ['all', 'new'] };
    expect(consumers(poll(0, measured, true), poll(2_000, more, false))).toEqual({ count: 7, complete: false });
    const fewer = { ...measured, n3: ['all'] };
    expect(consumers(poll(0, measured, true), poll(2_000, fewer, false))).toEqual({ count: 3, complete: false });
  });

  it('are complete without a listing when there are none', () => {
    expect(consumers(poll(2_000, {}, false))).toEqual({ count: 0, complete: true });
  });

  // Servers omit the list instead of sending an empty one.
  it('are complete again once the last one is deleted', () => {
    expect(consumers(poll(0, measured, true), poll(2_000, {}, false))).toEqual({ count: 0, complete: true });
  });

  it('exclude those from before the stream was recreated', () => {
    expect(consumers(poll(0, measured, true), poll(2_000, measured, false, 1_900))).toEqual({
      count: 5,
      complete: false,
    });
  });

  it("are the replica's own count for an R1 stream", () => {
    const alone = aCluster().withServers('n1').withStream('S', ['n1']);
    expect(streamIn(modelOf(alone.poll(0), 100), 'S')?.consumers).toEqual({ count: 0, complete: true });
  });

  it('are incomplete while a peer has never been seen', () => {
    const seen = poll(2_000, measured, true).filter(
      (observation) => observation.kind !== 'placement' || observation.reply.server.name !== 'n3',
    );
    expect(consumers(seen)).toEqual({ count: 3, complete: false });
  });

  it('include those on a server that has stopped responding', () => {
    const dead = three.kill('n3').rollCall(2_000);
    const row = streamIn(modelOf([...poll(0, measured, true), ...dead], 2_100), 'S');
    expect(row).toMatchObject({ health: 'reduced', consumers: { count: 7, complete: true } });
  });

  it('are unknown when no replica was reported', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    const later = new Replay(replay.picture.inventory);
    expect(later.stream('S')).toMatchObject({ source: 'remembered', consumers: null });
  });

  it('produce a new row only when their count changes', () => {
    const replay = new Replay();
    const row = (ms: number, lives: Lives) => {
      replay.then(ms + 100, poll(ms, lives, true));
      return replay.stream('S');
    };
    const first = row(0, measured);
    expect(row(2_000, measured)).toBe(first);
    const renamed = { ...measured, n3: ['all', 'c', 'd', 'e', 'a'] };
    expect(row(4_000, renamed)?.consumers).toEqual({ count: 6, complete: true });
    expect(row(6_000, renamed)?.asOf).toBe(at(4_020));
  });
});

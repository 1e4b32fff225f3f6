import { describe, expect, it } from 'vitest';
import { aCluster, type StreamSpec } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { StreamState } from '#domain/replies/jsz.ts';

const three = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true, lastSeq: 320 });
const damagedIn = (replay: Replay) =>
  replay.stream('S')!.replicas.flatMap(({ server, isDamaged }) => (isDamaged ? [server] : []));

/** The damaged replicas after each of these polls, which are 5 s apart. n1 leads. */
function damagedAfter(...polls: readonly Partial<StreamSpec>[]) {
  const replay = new Replay();
  return polls.map((spec, index) => {
    const cluster = three.changeStream('S', spec);
    replay.then(index * 5000 + 200, index === 0 ? cluster.poll(0) : cluster.nextPoll(index * 5000));
    return damagedIn(replay).join();
  });
}

const holding = (firstSeq: number, lastSeq: number, lacking = 0): Partial<StreamState> => ({
  firstSeq,
  lastSeq,
  messages: lastSeq - firstSeq + 1 - lacking,
});
const states = (n1: Partial<StreamState>, n2 = n1, n3 = n2) => ({ states: { n1, n2, n3 } });
const whole = holding(1, 320);
const short = holding(1, 320, 125);

describe('a replica is damaged', () => {
  it('from the first report of its server, whether it leads or follows', () => {
    expect(damagedAfter(states(whole, whole, short))).toEqual(['n3']);
    expect(damagedAfter(states(short, whole))).toEqual(['n1']);
    expect(damagedAfter(states(short, short, whole))).toEqual(['n1,n2']);
  });

  it('as soon as its server has restarted without the messages, and no longer once it has them', () => {
    const replay = new Replay();
    replay.then(200, three.poll(0));
    const restarted = three.restart('n3', 3000);
    replay.then(5200, restarted.changeStream('S', states(whole, whole, short)).nextPoll(5000));
    expect(damagedIn(replay)).toEqual(['n3']);
    expect(replay.stream('S')!.spare).toBe(0);
    replay.then(10_200, restarted.nextPoll(10_000));
    expect(damagedIn(replay)).toEqual([]);
  });

  it('as soon as its server has restarted without the messages of a queue', () => {
    const replay = new Replay();
    replay.then(200, three.poll(0));
    const lost = { retention: 'workqueue', ...states(holding(6, 320), holding(6, 320), holding(36, 320)) } as const;
    replay.then(5200, three.restart('n3', 3000).changeStream('S', lost).nextPoll(5000));
    expect(damagedIn(replay)).toEqual(['n3']);
  });

  it('if the others still have the messages a poll later', () => {
    const lost = { retention: 'workqueue', ...states(holding(21, 320), holding(21, 320), holding(146, 320)) } as const;
    expect(damagedAfter({}, lost, lost, lost)).toEqual(['', '', 'n3', 'n3']);
  });

  it('if it has a gap, while a limit removes more than that between two polls', () => {
    const at = (first: number) =>
      states(holding(first, first + 9000), holding(first + 3, first + 9003), holding(first + 1, first + 9001, 125));
    expect(damagedAfter({}, at(1000), at(2000), at(3000))).toEqual(['', '', 'n3', 'n3']);
  });

  it('also once a limit has let it refill to the others’ count, with older messages', () => {
    const refilled = states(holding(136, 455), holding(136, 455), holding(1, 455, 135));
    const busy = states(holding(143, 462), holding(143, 462), holding(5, 459, 135));
    expect(damagedAfter(refilled)).toEqual(['n3']);
    expect(damagedAfter(states(whole, whole, short), refilled, busy)).toEqual(['n3', 'n3', 'n3']);
  });

  it('also while the intact ones are away', () => {
    const replay = new Replay();
    const damaged = three.changeStream('S', states(whole, whole, short));
    replay.then(200, damaged.poll(0));
    const alone = damaged.kill('n1', 'n2');
    replay.then(15_200, alone.rounds(2000, 6), alone.nextPoll(15_000));
    expect(damagedIn(replay)).toEqual(['n3']);
  });
});

describe('no replica is damaged', () => {
  it('by lag', () => {
    const lagging = states(whole, whole, holding(1, 195));
    expect(damagedAfter(lagging, lagging)).toEqual(['', '']);
  });

  it('because a lagging one still has what the others have removed', () => {
    const behind = states(holding(300, 320), holding(300, 320), holding(1, 195));
    const unpurged = { ...states(holding(300, 320), holding(300, 320), whole), rows: { n3: { lag: 1 } } };
    expect(damagedAfter(behind, behind, unpurged, unpurged)).toEqual(['', '', '', '']);
  });

  it('by a purge between the replies to one poll', () => {
    const purged = holding(300, 320);
    expect(damagedAfter({}, states(purged, whole), states(purged))).toEqual(['', '', '']);
  });

  it('by limits that each applies in its own time', () => {
    const at = (first: number) => states(holding(first + 40, first + 500), holding(first, first + 498));
    expect(damagedAfter(at(100), at(200), at(300))).toEqual(['', '', '']);
  });

  it('by acks that the leader always applies first', () => {
    const at = (acked: number) =>
      ({ retention: 'workqueue', ...states(holding(1, 320, acked + 9), holding(1, 320, acked)) }) as const;
    expect(damagedAfter(at(10), at(60), at(110))).toEqual(['', '', '']);
  });
});

import { describe, expect, it } from 'vitest';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { TestTopology } from '#testing/topology.ts';
import { domainName, serverName } from '#domain/base/ids.ts';

const n2 = serverName('n2');
const hub = domainName('');
const cluster = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('LED', ['n2', 'n1', 'n3'])
  .withStream('ONLY', ['n2']);
const cut = new TestTopology().mesh('C1', ['n1', 'n2', 'n3']).link('n1', 'n2', { seenBy: 'nobody' });

/** Conclave is connected to n1, which has lost its route to n2. `received`: what n3 has had from n2 by a time. */
function after(seconds: number, received: (ms: number) => number, others: TestCluster = cluster): Replay {
  const replay = new Replay();
  const seen = others.kill('n2');
  replay.then(100, cluster.poll(0));
  for (let ms = 2000; ms <= seconds * 1000; ms += 2000)
    replay.then(ms + 100, seen.poll(ms), cut.link('n2', 'n3', { inMessages: received(ms) }).poll(seen, ms + 30));
  return replay;
}

describe('a server whose route to the meta leader is broken, with Conclave connected to that leader', () => {
  const running = (ms: number) => ms;

  it('counts as running while another server receives from it, so its streams are unknown and not lost', () => {
    const replay = after(6, running);
    expect(replay.stream('LED')).toMatchObject({ health: 'unknown' });
    expect(replay.stream('ONLY')).toMatchObject({ health: 'unknown' });
    expect(replay.model.servers.get(n2)?.seenBy).toBe('n3');
  });

  it('stays so if it sends only its statistics, every 10 s', () => {
    for (const seconds of [10, 18, 28, 58])
      expect(after(seconds, (ms) => Math.floor(ms / 10_000)).stream('ONLY')?.health).toBe('unknown');
  });

  it('may have taken over as the meta leader', () => {
    const replay = after(30, running, cluster.withMetaLeader('n2'));
    expect(replay.model.metas.get(hub)?.leadership.kind).toBe('unknown');
  });

  it.each<[string, (ms: number) => number]>([
    ['nothing arrives on a route that is still listed', () => 7],
    ['its last messages arrived just after it was last seen', (ms) => Math.min(ms, 4000)],
    ['it has sent nothing for a while', (ms) => Math.min(ms, 10_000)],
    ['the connections of its route time out one by one', (ms) => 100_000 - ms],
  ])('is down if %s', (_, received) => {
    const replay = after(30, received);
    expect(replay.stream('ONLY')).toMatchObject({ health: 'unreachable' });
    expect(replay.model.servers.get(n2)?.seenBy).toBeUndefined();
  });
});

import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { serverName } from '#domain/base/ids.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n3', 'n1', 'n2']).withStream('R1', ['n3']);
const without = three.kill('n3');
const server = serverName('n3');
const late = (since: number) => ({ kind: 'answering', late: { since: at(since) } });

describe('a server that misses a poll', () => {
  it('is late, which changes no stream, quorum or verdict', () => {
    const replay = new Replay();
    const before = replay.then(100, three.poll(0));
    const after = replay.then(2900, without.liveness(2000));
    expect(after.servers.get(server)).toMatchObject({ presence: late(20), mark: 'unknown', leads: 2 });
    expect(after.streams).toBe(before.streams);
    expect(after.summary).toBe(before.summary);
    expect([...after.metas.values()]).toMatchObject([{ quorum: { have: 3 }, mark: 'ok' }]);
  });

  const alarm = { kind: 'apiLimitReached', id: 'a', time: null, server, dropped: 1 } as const;
  it.each<[string, Observation, object]>([
    ['a late reply', { kind: 'lateReply', at: at(3500), server }, late(3500)],
    ['its statistics', three.statszOf('n3', 3500), late(3500)],
    ['an advisory, which is none', { kind: 'advisory', at: at(3500), advisory: alarm }, { kind: 'silent' }],
  ])('and then another is down only without a sign of life in between: %s', (_, sign, presence) => {
    const { servers } = modelOf([...three.poll(0), ...without.rounds(2000, 2), sign], 4900);
    expect(servers.get(server)?.presence).toMatchObject(presence);
  });
});

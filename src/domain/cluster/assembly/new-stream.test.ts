import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { unavailableStreams } from '#domain/cluster/model/summary.ts';

const before = aCluster().withServers('n1', 'n2', 'n3');
const after = before.withStream('NEW', ['n1', 'n2', 'n3'], { leader: null, created: before.info('n1', 1000).time });

it('a new stream has not lost quorum because only one of its servers has reported since', () => {
  const replay = new Replay();
  replay.then(0, before.poll(0));
  const { summary } = replay.then(1100, [after.placementOf('n2', 1100)]);
  expect(replay.stream('NEW')).toMatchObject({ health: 'electing', group: { quorum: { have: 3 } } });
  expect([unavailableStreams(summary), summary.underReplicated]).toEqual([0, 0]);
});

it('it has if the others still lack it in later reports', () => {
  const replay = new Replay();
  replay.then(5100, before.poll(5000), [after.placementOf('n2', 5100)]);
  expect(replay.stream('NEW')?.health).toBe('noQuorum');
});

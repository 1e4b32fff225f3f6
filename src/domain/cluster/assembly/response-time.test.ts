import { expect, test } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelFixture } from '#testing/model-fixtures.ts';
import { modelOf } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';

const n1 = serverName('n1');

test('one slow poll does not move the response time, but a lasting delay does', () => {
  const cluster = aCluster().withServers('n1');
  const after = (delays: readonly number[]) => {
    const polls = delays.flatMap((delay, index) =>
      cluster
        .poll(index * 2000)
        .map((seen): Observation =>
          seen.kind === 'round' ? { ...seen, round: { ...seen.round, responseTimes: new Map([[n1, delay]]) } } : seen,
        ),
    );
    return modelOf(polls, delays.length * 2000).servers.get(n1)?.responseTime;
  };
  expect(after([4, 3, 4, 900])).toBe(4);
  expect(after([4, 3, 300, 310, 320])).toBe(300);
});

test('a server that is not responding has no response time', () => {
  const { servers } = modelFixture('oneSilent');
  expect([servers.get(n1)?.responseTime, servers.get(serverName('n3'))?.responseTime]).toEqual([5, null]);
});

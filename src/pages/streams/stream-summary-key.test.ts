import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { streamSummaryKey } from './stream-summary-key.ts';

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');

it.each([
  ['with all copies', five.withStream('S', ['n1', 'n2', 'n3'], { config: true }), 'healthy'],
  ['of one copy', five.withStream('S', ['n1'], { config: true }), 'single'],
  ['that nobody leads', five.withStream('S', ['n1', 'n2', 'n3'], { config: true, leader: null }), 'electing'],
  ['that moves', five.withStream('S', ['n1', 'n4'], { config: true, replicas: 1 }), 'healthy'],
  [
    'whose move nobody leads',
    five.withStream('S', ['n1', 'n4'], { config: true, replicas: 1, leader: null }),
    'stuckChange',
  ],
  [
    'whose move nobody can lead',
    five.withStream('S', ['n1', 'n4'], { config: true, replicas: 1, leader: null }).kill('n4'),
    'stuckChange',
  ],
])('the summary of a stream %s', (_what, cluster, expected) => {
  const stream = streamIn(modelOf(cluster.poll(0), 100), 'S')!;
  expect(streamSummaryKey(stream)).toBe(expected);
});

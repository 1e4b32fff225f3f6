import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { accountId, streamName } from '#domain/base/ids.ts';

const others = aCluster().withServers('n1', 'n2', 'n3').withStream('STAYS', ['n1', 'n2', 'n3'], { config: true });
const both = others.withStream('S', ['n1', 'n2', 'n3'], { config: true });

/** The cluster's mark and the stream's health after each poll. */
function watch(...states: readonly TestCluster[]) {
  const replay = new Replay();
  return states.map((cluster, index) => {
    const { summary } = replay.then(index * 5000 + 100, cluster.poll(index * 5000));
    return `${summary.mark} ${replay.stream('S')?.health ?? 'gone'}`;
  });
}

describe('a stream that is deleted without an advisory', () => {
  it('leaves the cluster healthy', () => {
    expect(watch(both, others, others)).toEqual(['ok healthy', 'ok healthy', 'ok gone']);
  });

  it('is gone as soon on servers that have just started', () => {
    const young = (cluster: TestCluster) =>
      ['n1', 'n2', 'n3'].reduce((all, name) => all.changeServer(name, { started: -5000 }), cluster);
    expect(watch(young(both), young(others), young(others)).at(-1)).toBe('ok gone');
  });

  it('is not what a restart without its data looks like', () => {
    const restarted = ['n1', 'n2', 'n3'].reduce((all, name) => all.restart(name, 4000), others);
    expect(watch(both, restarted).at(-1)).toBe('unknown unknown');
  });
});

describe('a stream that is being created', () => {
  it('does not count while only its name is known', () => {
    const replay = new Replay();
    const names = ['STAYS', 'S'].map(streamName);
    replay.then(1100, others.poll(0), [{ kind: 'names', at: at(1000), account: accountId('APP'), names }]);
    expect([replay.stream('S')?.flux, replay.model.summary.mark]).toEqual(['coming', 'ok']);
  });
});

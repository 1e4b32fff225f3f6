import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { Observation } from '#domain/replies/observation.ts';

const five = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('WIDE', ['n1', 'n2', 'n3', 'n4', 'n5'])
  .withStream('S', ['n1', 'n2', 'n3'])
  .withStream('L', ['n3']);

/** Polls every 2 s on a running clock. */
class Watch {
  readonly replay = new Replay();
  ms = 0;

  poll(cluster: TestCluster, times = 1): this {
    for (let time = 0; time < times; time += 1) {
      this.replay.then(this.ms + 100, cluster.nextPoll(this.ms));
      this.ms += 2_000;
    }
    return this;
  }

  hear(...observations: readonly Observation[]): this {
    this.replay.then(this.ms - 1_000, observations);
    return this;
  }

  get ids(): readonly string[] {
    return this.replay.findings.map(({ id }) => id).sort();
  }

  finding(id: string) {
    return this.replay.findings.find((finding) => finding.id === id);
  }
}

interface Life {
  readonly id: string;
  readonly bad: TestCluster;
  /** Bad polls needed before the finding appears. */
  readonly after: number;
}

const lives: readonly Life[] = [
  { id: 'serverDown:n3', bad: five.kill('n3'), after: 2 },
  { id: 'streamUnreachable::n3', bad: five.kill('n3'), after: 2 },
  { id: 'streamReduced::n3', bad: five.kill('n3'), after: 2 },
  { id: 'metaOneShort:', bad: five.kill('n4', 'n5'), after: 2 },
  { id: 'metaNoQuorum:', bad: five.kill('n3', 'n4', 'n5'), after: 2 },
  { id: 'streamNoQuorum::n3,n4,n5', bad: five.kill('n3', 'n4', 'n5'), after: 2 },
  { id: 'metaLeaderless:', bad: five.withMetaLeader(null), after: 4 },
];

describe.each(lives)('the finding $id', ({ id, bad, after }) => {
  it('appears after enough bad polls, and not one sooner', () => {
    const watch = new Watch().poll(five, 2).poll(bad, after - 1);
    expect(watch.ids).not.toContain(id);
    expect(watch.poll(bad).ids).toContain(id);
    expect(watch.finding(id)).toMatchObject({ phase: 'open', lastSeen: at(watch.ms - 1_900) });
  });

  it('remains the same finding with the same start time while the problem lasts', () => {
    const watch = new Watch().poll(five, 2).poll(bad, after);
    const first = watch.finding(id);
    watch.poll(bad, 5);
    expect(watch.finding(id)).toMatchObject({ firstSeen: first?.firstSeen, phase: 'open' });
    expect(watch.finding(id)?.lastSeen).toBeGreaterThan(first?.lastSeen ?? 0);
  });

  it('is quiet for two good polls and closed after the third', () => {
    const watch = new Watch().poll(five, 2).poll(bad, after + 1);
    const { lastSeen } = watch.finding(id) ?? {};
    expect(watch.poll(five).finding(id)).toMatchObject({ phase: 'quiet', lastSeen });
    expect(watch.poll(five).finding(id)).toMatchObject({ phase: 'quiet', lastSeen });
    expect(watch.poll(five).finding(id)).toBeUndefined();
  });

  it('reopens on the first bad poll while quiet', () => {
    const watch = new Watch().poll(five, 2).poll(bad, after + 2);
    const { firstSeen } = watch.finding(id) ?? {};
    watch.poll(five, 2).poll(bad, after);
    expect(watch.finding(id)).toMatchObject({ phase: 'open', firstSeen });
  });

  it('is not raised by isolated bad polls', () => {
    const watch = new Watch().poll(five, 2);
    for (let time = 0; time < 4; time += 1) {
      watch.poll(bad).poll(five);
      expect(watch.ids).not.toContain(id);
    }
  });

  it('is neither raised nor closed while our connection is down', () => {
    const watch = new Watch().poll(five, 2).poll(bad, after);
    const before = watch.ids;
    watch.hear({ kind: 'link', at: at(watch.ms - 1_500), link: 'reconnecting' });
    expect(watch.poll(five, 5).ids).toEqual(before);
  });

  it('never appears in a healthy cluster', () => {
    expect(new Watch().poll(five, 6).ids).toEqual([]);
  });
});

describe('the list of findings', () => {
  it('is sorted by severity, then oldest first', () => {
    const watch = new Watch().poll(five, 2).poll(five.kill('n3'), 4).poll(five.kill('n3', 'n4'), 4);
    const order = watch.replay.findings.map(({ severity, firstSeen }) => [severity, firstSeen] as const);
    expect(order.length).toBeGreaterThan(3);
    expect(order).toEqual([...order].sort(([a, x], [b, y]) => (a === b ? x - y : a < b ? -1 : 1)));
  });

  it('has a separate finding for each set of missing servers', () => {
    const watch = new Watch().poll(five, 2).poll(five.kill('n3'), 2);
    expect(watch.ids).toContain('streamReduced::n3');
    watch.poll(five.kill('n3', 'n4'), 2);
    expect(watch.ids).toContain('streamReduced::n3,n4');
    expect(watch.finding('streamReduced::n3')).toMatchObject({ subjects: [{ name: 'APP / S' }] });
  });

  it('has one finding per kind of loss for a dead server, not one per stream', () => {
    const names = Array.from({ length: 300 }, (_, index) => `S${index}`);
    const cluster = names.reduce((built, name) => built.withStream(name, ['n3']), five);
    const watch = new Watch().poll(cluster, 2).poll(cluster.kill('n3'), 2);
    expect(watch.ids).toEqual(['serverDown:n3', 'streamReduced::n3', 'streamUnreachable::n3']);
    expect(watch.finding('streamUnreachable::n3')).toMatchObject({ count: 301 });
  });
});

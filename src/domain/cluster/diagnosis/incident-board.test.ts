import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { Finding } from './finding.ts';
import { countProblems, isKnownWhenDisconnected, isProblem, leadFinding, type Triage } from './incident.ts';
import { advanceIncidents, type Incidents } from './incident-board.ts';
import { pruneTriage, readTriage, withTriage } from './triage.ts';

const five = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('ORDERS', ['n1', 'n2', 'n3'])
  .withStream('AUDIT', ['n1', 'n3', 'n4'])
  .withStream('RETURNS', ['n3']);

class Board {
  readonly replay = new Replay();
  incidents: Incidents = new Map();
  ms = 0;

  poll(cluster: TestCluster, times: number): this {
    for (let time = 0; time < times; time += 1) {
      this.replay.then(this.ms + 100, cluster.poll(this.ms));
      this.incidents = advanceIncidents(this.incidents, this.replay.findings, this.replay.model);
      this.ms += 2000;
    }
    return this;
  }

  /** With findings of the test's own. */
  find(...findings: readonly Finding[]): this {
    this.replay.then(this.ms + 100, five.poll(this.ms));
    this.incidents = advanceIncidents(this.incidents, findings, this.replay.model);
    this.ms += 2000;
    return this;
  }

  get shape() {
    return Object.fromEntries(
      [...this.incidents.values()].map(({ id, phase, findings }) => [id, [phase, ...findings.map((one) => one.id)]]),
    );
  }
}

const finding = (id: string, more: Partial<Finding> = {}): Finding => ({
  id,
  code: 'streamFull',
  severity: 'P2',
  subjects: [{ kind: 'cluster', name: id }],
  count: 1,
  causedBy: [],
  values: {},
  firstSeen: at(0),
  lastSeen: at(0),
  phase: 'open',
  ...more,
});

describe('a server that dies', () => {
  it('is one incident, as severe as its worst consequence', () => {
    const { incidents } = new Board().poll(five, 2).poll(five.kill('n3'), 10);
    expect([...incidents.keys()]).toEqual(['serverDown:n3']);
    const incident = incidents.get('serverDown:n3')!;
    expect(incident).toMatchObject({ severity: 'P1', phase: 'open', replicas: { inSync: 0, of: 3 } });
    expect(incident.findings.map(({ code }) => code).slice(0, 2)).toEqual(['serverSilent', 'streamUnreachable']);
  });

  it('shares with a second one what they cause together', () => {
    const { incidents } = new Board().poll(five, 2).poll(five.kill('n3'), 3).poll(five.kill('n3', 'n4'), 3);
    expect([...incidents.keys()].sort()).toEqual(['serverDown:n3', 'serverDown:n4']);
    for (const { findings } of incidents.values()) expect(findings.map(({ code }) => code)).toContain('streamNoQuorum');
  });

  it('is resolved once its replicas are in sync, and is listed for five more minutes', () => {
    const board = new Board().poll(five, 2).poll(five.kill('n3'), 3);
    const { since } = board.incidents.get('serverDown:n3')!;
    board.poll(five.changeStream('ORDERS', { rows: { n3: { current: false, lag: 50 } }, positions: { n3: 1 } }), 6);
    expect(board.incidents.get('serverDown:n3')).toMatchObject({ phase: 'recovering', replicas: { inSync: 2, of: 3 } });
    board.poll(five, 4);
    expect(board.incidents.get('serverDown:n3')).toMatchObject({ phase: 'resolved', since, replicas: { inSync: 3 } });
    expect(board.poll(five, 140).incidents.size).toBe(1);
    expect(board.poll(five, 12).incidents.size).toBe(0);
  });

  it('is a new incident when it dies again', () => {
    const board = new Board().poll(five, 2).poll(five.kill('n3'), 3).poll(five, 10);
    const { resolvedAt } = board.incidents.get('serverDown:n3')!;
    const again = board.poll(five.kill('n3'), 3).incidents.get('serverDown:n3')!;
    expect(again).toMatchObject({ phase: 'open', resolvedAt: null });
    expect(again.since).toBeGreaterThanOrEqual(resolvedAt!);
  });
});

describe('findings that name causes', () => {
  const [a, b, c] = [finding('a'), finding('b', { causedBy: ['a'] }), finding('c', { causedBy: ['b'] })];

  it('join the incident of the first cause', () => {
    expect(new Board().find(c, b, a).shape).toEqual({ a: ['open', 'a', 'c', 'b'] });
  });

  it('stand alone while their cause is not found', () => {
    expect(new Board().find(b).shape).toEqual({ b: ['open', 'b'] });
  });

  it('keep their incident when the cause is found later', () => {
    expect(new Board().find(b).find(a, b).find(a, b).shape).toEqual({ b: ['open', 'a', 'b'] });
  });

  it('hold the incident open after the cause has cleared, and then name it', () => {
    const board = new Board().find(a, b).find(b).find(b);
    expect(board.shape).toEqual({ a: ['open', 'a', 'b'] });
    expect(leadFinding(board.incidents.get('a')!).id).toBe('b');
    expect(board.find().shape).toEqual({ a: ['resolved', 'a', 'b'] });
  });

  it('become incidents of their own five minutes after the cause has cleared', () => {
    const board = new Board().find(a, b);
    board.ms += 300_000;
    expect(board.find(b).shape).toEqual({ a: ['resolved', 'a'], b: ['open', 'b'] });
  });

  it('are not explained by a cause that began much later', () => {
    const late = { ...a, firstSeen: at(600_000) };
    expect(new Board().find(b).find(late, b).shape).toEqual({ a: ['open', 'a'], b: ['open', 'b'] });
  });

  it('form one incident if they name each other', () => {
    expect(new Board().find({ ...a, causedBy: ['b'] }, b).shape).toEqual({ a: ['open', 'a', 'b'] });
  });

  it('get an incident of their own when they outgrow the one that was taken over', () => {
    const board = new Board().find(b).find(a, b).find(a, finding('b'));
    expect(board.shape).toMatchObject({ b: ['open', 'a', 'b'], 'b+': ['open', 'b'] });
  });
});

it('drops advice as soon as it no longer applies, and never counts it', () => {
  const board = new Board().find(finding('tip', { severity: 'advice' }), finding('a', { severity: 'P3' }));
  expect(countProblems([...board.incidents.values()], 0)).toMatchObject({ count: 1, worst: 'P3' });
  expect(Object.keys(board.find().shape)).toEqual(['a']);
});

describe('a decision', () => {
  const made = { by: 'admin', at: at(0), severity: 'P2', count: 1, critical: [] } as const;
  const muted: Triage = { ...made, kind: 'muted', reason: 'migration', until: at(60_000) };
  const acknowledged: Triage = { ...made, kind: 'acknowledged' };
  const listOf = (triage: Triage) => new Map([['a', triage]]);
  const open = (severity: Finding['severity'] = 'P2') => new Board().find(finding('a', { severity })).incidents;
  const resolved = new Board().find(finding('a')).find().incidents;

  it.each([
    ['acknowledged', acknowledged, 'P2', true],
    ['muted', muted, 'P2', false],
    ['muted and milder now', muted, 'P3', false],
    ['muted and worse now', muted, 'P1', true],
  ] as const)('%s is counted accordingly', (_, triage, severity, expected) => {
    expect(isProblem(withTriage(open(severity), listOf(triage)).get('a')!)).toBe(expected);
  });

  it('covers no further critical finding, no further subject, and no cause that is found later', () => {
    const critical = finding('a', { severity: 'P1' });
    const list = listOf({ ...muted, severity: 'P1', critical: [critical.code] });
    const isCovered = (board: Board) => [...withTriage(board.incidents, list).values()].every((one) => !isProblem(one));
    const lost = finding('b', { severity: 'P1', code: 'streamsDropped', causedBy: ['a'] });
    expect(isCovered(new Board().find(critical))).toBe(true);
    expect(isCovered(new Board().find(critical, lost))).toBe(false);
    expect(isCovered(new Board().find({ ...critical, count: 2 }))).toBe(false);
    expect(isCovered(new Board().find(critical).find({ ...critical, causedBy: ['z'] }, finding('z')))).toBe(false);
  });

  it('to mute outlasts the incident until its end', () => {
    expect(pruneTriage(listOf(muted), resolved, at(59_000), at(0)).size).toBe(1);
    expect(pruneTriage(listOf(muted), open(), at(60_000), at(0)).size).toBe(0);
  });

  it('to acknowledge ends with the incident, but waits for the rules after a start', () => {
    const left = (incidents: Incidents, ms: number) => pruneTriage(listOf(acknowledged), incidents, at(ms), at(0)).size;
    expect([left(open(), 3_600_000), left(resolved, 1000), left(open('P1'), 1000)]).toEqual([1, 0, 0]);
    expect([left(new Map(), 60_000), left(new Map(), 3_600_000)]).toEqual([1, 0]);
  });

  it('is read back, without entries that are damaged or lack a reason', () => {
    const stored = [['a', muted], ['b', { ...muted, reason: ' ' }], ['c'], null];
    expect(readTriage(JSON.parse(JSON.stringify(stored)))).toEqual(listOf(muted));
    expect(readTriage('text').size).toBe(0);
  });
});

describe('a chain of causes', () => {
  it('stays one incident when its middle clears first', () => {
    const [route, server] = [finding('route'), finding('server', { causedBy: ['route'] })];
    const stream = finding('stream', { causedBy: ['server'] });
    const board = new Board().find(route, server, stream).find(route, stream).find(stream);
    expect(board.shape).toEqual({ route: ['open', 'route', 'stream', 'server'] });
  });
});

describe('without a connection', () => {
  it('only the lost connection is known, and not that an earlier loss is over', () => {
    const known = ({ incidents }: Board) => [...incidents.values()].filter(isKnownWhenDisconnected).map(({ id }) => id);
    const board = new Board().find(finding('lost', { code: 'clusterUnreachable' }), finding('full'));
    expect(known(board)).toEqual(['lost']);
    expect(board.find().shape).toMatchObject({ lost: ['resolved', 'lost'] });
    expect(known(board)).toEqual([]);
  });
});

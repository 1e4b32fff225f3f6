import { beforeAll, describe, expect, it } from 'vitest';
import { at, peerOf } from '#testing/builders.ts';
import { aLane, aPosition, aRaftLog, type LaneSpec } from '#testing/lanes.ts';
import { englishTranslator } from '#testing/messages.ts';
import { formatClock } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { laneAttributes } from './lane-attributes.ts';
import {
  describeCatchUpProgress,
  describeEntriesLag,
  describeMessagesLag,
  describeRaftFlags,
  describeRaftQueues,
  gapMark,
  laneName,
  raftStateLabel,
  summariseRaftLog,
} from './lane-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const asOf = at(0);
const time = formatClock(asOf);
const leader = aLane('n1', { role: 'leader', entries: { kind: 'leader' }, messages: { kind: 'leader' } });
const unresponsive = (messages: LaneSpec['messages']) =>
  aLane('n3', {
    presence: { kind: 'silent', since: asOf, announced: null },
    mark: 'unknown',
    ...(messages ? { messages } : {}),
  });
const behind = (messages: number, change: LaneSpec = {}) =>
  aLane('n2', { messages: { kind: 'exact', messages, within: 0 }, mark: 'busy', ...change });
const summary = (...lanes: Parameters<typeof aRaftLog>[0]) => summariseRaftLog(t, aRaftLog([leader, ...lanes]));

describe('lag labels', () => {
  it('name entries and messages, and omit the number if there is no lag', () => {
    expect([1, 1_070, 2n ** 60n].map((entries) => describeEntriesLag(t, { kind: 'exact', entries }))).toEqual([
      '1 entry behind',
      '1,070 entries behind',
      '1,152,921,504,606,846,976 entries behind',
    ]);
    expect(describeMessagesLag(t, { kind: 'exact', messages: 1, within: 0 })).toBe('1 message behind');
    expect([
      describeEntriesLag(t, { kind: 'exact', entries: 0 }),
      describeMessagesLag(t, { kind: 'exact', messages: 0, within: 9 }),
    ]).toEqual(['in sync', 'in sync']);
    expect([describeEntriesLag(t, { kind: 'leader' }), describeMessagesLag(t, { kind: 'leader' })]).toEqual([
      'leader',
      'leader',
    ]);
  });

  it('give a timestamped bound, never 0, for a replica that is not responding', () => {
    expect(describeEntriesLag(t, { kind: 'atMost', entries: 104, asOf })).toBe(
      `up to 104 entries behind (last reported ${time})`,
    );
    expect(describeMessagesLag(t, { kind: 'atMost', messages: 2_093, asOf })).toBe(
      `up to 2,093 messages behind (last reported ${time})`,
    );
    expect(describeMessagesLag(t, { kind: 'unwritten', asOf })).toBe(`no new messages on the leader since ${time}`);
  });

  it('explain why the lag is unknown', () => {
    for (const why of ['noLeader', 'noWord', 'otherLeadership'] as const) {
      expect(describeEntriesLag(t, { kind: 'unknown', why })).toBe(describeMessagesLag(t, { kind: 'unknown', why }));
      expect(describeEntriesLag(t, { kind: 'unknown', why })).not.toMatch(/\d/);
    }
  });
});

describe('progress labels', () => {
  it('give the rate, percentage and remaining time of a replica that is catching up', () => {
    const lane = behind(400, { catchUp: { share: 0.6, rate: 200, left: 2_000 }, trend: 'gaining' });
    expect(describeCatchUpProgress(t, lane)).toBe('catching up at 200 /s (60% done, 2.0 s left)');
    expect(gapMark(lane)).toBe('busy');
  });

  it('say when a replica is falling behind, is stalled or has no known rate yet', () => {
    expect(describeCatchUpProgress(t, behind(400, { trend: 'losing' }))).toBe('not catching up');
    expect(describeCatchUpProgress(t, behind(400, { trend: 'still' }))).toBe('not storing messages');
    expect(describeCatchUpProgress(t, behind(400))).toBe('catch-up rate still unknown');
    expect([gapMark(behind(400, { trend: 'losing' })), gapMark(behind(400))]).toEqual(['warn', 'busy']);
  });

  it('are empty for a replica that is in sync, is the leader or is not responding', () => {
    expect(
      [behind(0), leader, unresponsive({ kind: 'atMost', messages: 5, asOf })].map((lane) =>
        describeCatchUpProgress(t, lane),
      ),
    ).toEqual(['', '', '']);
  });
});

describe('the status mark of a lane', () => {
  it('is OK only if the replica responds and is in sync or less than a second of writes behind', () => {
    expect([leader, aLane('n2'), behind(3, { mark: 'ok', trend: 'losing' })].map(gapMark)).toEqual(['ok', 'ok', 'ok']);
  });

  it('is busy while the replica lacks entries that contain no messages', () => {
    expect(gapMark(aLane('n2', { entries: { kind: 'exact', entries: 9 }, mark: 'busy' }))).toBe('busy');
  });

  it('is unknown for any replica that does not report its current position', () => {
    const unknown = { kind: 'unknown', why: 'noWord' } as const;
    expect(
      [{ kind: 'atMost', messages: 5, asOf } as const, { kind: 'unwritten', asOf } as const, unknown].map((messages) =>
        gapMark(unresponsive(messages)),
      ),
    ).toEqual(['unknown', 'unknown', 'unknown']);
  });
});

describe('the summary above the lanes', () => {
  it('says that all replicas are in sync or nearly so', () => {
    expect(summary(aLane('n2'))).toEqual({ mark: 'ok', text: 'All replicas are in sync.' });
    expect(summary(behind(3, { mark: 'ok' })).text).toBe('No replica is more than one second of writes behind.');
  });

  it('names the worst replica and counts the others', () => {
    const gaining = behind(400, { catchUp: { share: 0.6, rate: 200, left: 2_000 }, trend: 'gaining' });
    expect(summary(gaining, unresponsive({ kind: 'atMost', messages: 2_093, asOf }))).toEqual({
      mark: 'unknown',
      text: `n3 is not responding. Its replica is up to 2,093 messages behind (last reported ${time}). 1 other replica is behind or has unknown lag.`,
    });
    expect(summary(gaining, { ...gaining, trend: 'losing', catchUp: null, server: leader.server })).toEqual({
      mark: 'warn',
      text: 'n1 is 400 messages behind and not catching up. 1 other replica is behind or has unknown lag.',
    });
    expect(summary(gaining).text).toBe('n2 is 400 messages behind and catching up at 200 /s (60% done, 2.0 s left).');
  });

  it('names the one further behind of two replicas in the same state', () => {
    expect(summary(behind(4), { ...behind(900), server: leader.server }).text).toMatch(/^n1 is 900 /);
  });

  it('reports entries if no messages are missing', () => {
    expect(summary(aLane('n2', { entries: { kind: 'exact', entries: 9 }, mark: 'busy' })).text).toBe(
      'n2 is 9 entries behind.',
    );
  });

  it('reports a replica that responds without a current position', () => {
    const late = aLane('n2', { messages: { kind: 'atMost', messages: 5, asOf } });
    expect(summary(late).text).toBe(
      `n2 has not reported its current position. Its replica is up to 5 messages behind (last reported ${time}).`,
    );
    const other = aLane('n2', { messages: { kind: 'unknown', why: 'otherLeadership' } });
    expect(summary(other).text).toBe('The lag of n2 is unknown: it last reported under a different leader.');
  });

  it('has a complete sentence for every other kind of lag', () => {
    const lanes = [
      behind(1, { trend: 'still' }),
      behind(2),
      unresponsive({ kind: 'unwritten', asOf }),
      unresponsive({ kind: 'unknown', why: 'noWord' }),
    ];
    expect(lanes.map((lane) => summary(lane).text)).toEqual([
      'n2 is 1 message behind and not storing messages.',
      'n2 is 2 messages behind. Its catch-up rate is still unknown.',
      `n3 is not responding. The leader has stored no messages since ${time}.`,
      'n3 is not responding. The lag of n3 is unknown.',
    ]);
  });

  it('compares no replicas while there is no leader', () => {
    const none = { kind: 'unknown', why: 'noLeader' } as const;
    expect(summariseRaftLog(t, aRaftLog([aLane('n2', { messages: none })]))).toEqual({
      mark: 'unknown',
      text: 'No known leader: lag cannot be calculated.',
    });
  });
});

describe('the details of a lane', () => {
  it('list non-empty queues and unusual flags', () => {
    const raft = aPosition({
      queues: { apply: 1_200, proposals: 0, entries: 4, responses: 0 },
      paused: true,
      walError: true,
    });
    expect(describeRaftQueues(t, raft)).toEqual(['apply queue 1,200', 'entry queue 4']);
    expect(describeRaftFlags(t, raft)).toEqual(['paused', 'log write error']);
    expect([describeRaftQueues(t, aPosition()), describeRaftFlags(t, aPosition())]).toEqual([[], []]);
    expect([raftStateLabel(t, aPosition()), raftStateLabel(t, aPosition({ state: null }))]).toEqual([
      'follower',
      'state unknown',
    ]);
  });

  it('include the escaped server name, or else the peer ID', () => {
    expect(laneName(aLane('n\u202e1'))).toBe('n\\u202e1');
    expect(laneName({ ...aLane('n1'), server: null })).toBe(peerOf('n1'));
  });

  it('are machine-readable: unknown numbers are absent, never 0', () => {
    expect(laneAttributes(behind(400, { entries: { kind: 'exact', entries: 9 } }))).toMatchObject({
      'data-entries': 'exact',
      'data-entries-behind': '9',
      'data-messages-behind': '400',
      'data-applied': '1000',
      'data-last-seq': '500',
      'data-state': 'busy',
    });
    const marks = laneAttributes({ ...unresponsive({ kind: 'unwritten', asOf }), raft: null, state: null });
    for (const name of ['entries', 'first', 'applied', 'committed', 'last', 'term', 'first-seq', 'last-seq'] as const)
      if (name !== 'entries') expect(marks[`data-${name}`], name).toBeNull();
    expect([marks['data-messages'], marks['data-messages-behind']]).toEqual(['unwritten', null]);
  });
});

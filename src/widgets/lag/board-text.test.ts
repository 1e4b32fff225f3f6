import { beforeAll, describe, expect, it } from 'vitest';
import { lagBoard } from '#domain/cluster/lag/board.ts';
import { LagHistory } from '#domain/cluster/lag/history.ts';
import type { LagBoard } from '#domain/cluster/lag/lag-model.ts';
import { aCluster, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { Replay } from '#testing/replay.ts';
import { formatMoment } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { describeLagBoard, historyNote, lagRowAttributes } from './board-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const healthy = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { lastSeq: 10_000 });
const behind = healthy.changeStream('S', {
  positions: { n2: 9_300 },
  rows: { n2: peerRow('n2', { lag: 50, current: false }) },
});

function boardAfter(...clusters: readonly TestCluster[]): LagBoard {
  const history = new LagHistory();
  const replay = new Replay();
  for (const [index, cluster] of clusters.entries())
    history.observe(replay.then(index * 2_000 + 100, cluster.poll(index * 2_000)));
  return lagBoard(replay.model, history);
}

describe('the lag summary', () => {
  it('reports that all replicas are in sync, with their count', () => {
    expect(describeLagBoard(t, boardAfter(healthy))).toEqual({ mark: 'ok', text: 'All 3 replicas are in sync.' });
  });

  it('names the replica that is furthest behind', () => {
    const { mark, text } = describeLagBoard(t, boardAfter(healthy, behind));
    expect([mark, text]).toEqual(['busy', '1 of 3 replicas is behind: S on n2.']);
  });

  it("is not healthy while any replica's state is unknown, and counts those replicas", () => {
    const unresponsive = healthy.kill('n3');
    expect(describeLagBoard(t, boardAfter(healthy, unresponsive, unresponsive))).toEqual({
      mark: 'unknown',
      text: 'No replica is known to be behind. The lag of 1 replica is unknown.',
    });
    const both = behind.kill('n3');
    expect(describeLagBoard(t, boardAfter(healthy, both, both)).text).toMatch(
      /^1 of 3 .* The lag of 1 replica is unknown\.$/,
    );
  });

  it('is unknown if no stream is replicated', () => {
    const single = aCluster().withServers('n1').withStream('S', ['n1']);
    expect(describeLagBoard(t, boardAfter(single)).mark).toBe('unknown');
  });
});

describe('the note below the lag history', () => {
  it('gives the start time and what was dropped', () => {
    const board = boardAfter(healthy, behind);
    expect(historyNote(t, board)).toBe(`Recording since ${formatMoment(at(100))}.`);
    const full = historyNote(t, { ...board, use: { ...board.use, dropped: 1_204 } });
    expect(full).toContain('The history of 1,204 replicas was dropped to make room for replicas with more lag.');
  });
});

it('rows are machine-readable: unknown values are absent, never 0', () => {
  const [row] = boardAfter(healthy, behind).rows;
  expect(lagRowAttributes(row!)).toMatchObject({
    'data-stream': 'S',
    'data-server': 'n2',
    'data-store': 'behind',
    'data-messages-behind': '700',
    'data-entries-behind': '50',
    'data-peak': 700,
  });
  const unresponsive = healthy.kill('n3');
  const [dark] = boardAfter(healthy, unresponsive, unresponsive).rows;
  expect(lagRowAttributes(dark!)).toMatchObject({
    'data-server': 'n3',
    'data-presence': 'silent',
    'data-store': 'unknown',
    'data-messages-behind': null,
    'data-entries-behind': null,
  });
});

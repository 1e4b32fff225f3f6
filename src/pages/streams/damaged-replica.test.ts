import { beforeAll, describe, expect, it } from 'vitest';
import { replacementOf } from '#domain/actions/maintenance/replacement.ts';
import { serverName } from '#domain/base/ids.ts';
import { lagBoard } from '#domain/cluster/lag/board.ts';
import { LagHistory } from '#domain/cluster/lag/history.ts';
import { lagByServer } from '#domain/cluster/lag/server-lag.ts';
import { shownMarkOf } from '#domain/cluster/model/marks.ts';
import { aCluster } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { assessedModel, streamIn } from '#testing/replay.ts';
import { overviewHeadline } from '#text/overview-headline.ts';
import type { Translate } from '#ui/translate.ts';
import { describeLagBoard } from '#widgets/lag/board-text.ts';
import { describeReduction } from './reduction-text.ts';
import { streamSummaryKey } from './stream-summary-key.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });

describe.each([
  ['its counts', () => assessedModel(three.changeStream('S', { states: { n2: { messages: 60, deleted: 40 } } }), {})],
  ['a verification', () => assessedModel(three, { damage: { S: ['n2'] } })],
])('a replica that is damaged by %s', (_, modelOf) => {
  it('is named by its stream’s page', () => {
    const stream = streamIn(modelOf(), 'S')!;
    expect([stream.mark, streamSummaryKey(stream)]).toEqual(['warn', 'damaged']);
    expect(describeReduction(t, stream)).toBe('The replica on n2 lacks messages.');
    expect(stream.replicas.map(shownMarkOf)).toEqual(['ok', 'warn', 'ok']);
  });

  it('is counted by the headline of Replica lag as by its server’s row', () => {
    const [model, history] = [modelOf(), new LagHistory()];
    const board = lagBoard(model, history);
    expect(describeLagBoard(t, board)).toEqual({ mark: 'warn', text: '1 replica lacks messages: S on n2.' });
    expect(board.rows).toMatchObject([{ server: 'n2', mark: 'warn' }]);
    expect([...lagByServer(model, history).values()].map(({ damaged }) => damaged)).toEqual([0, 1, 0]);
  });

  it('keeps a replacement from being done', () => {
    const { link, servers, metas, streams } = modelOf();
    const rows = { servers: [...servers.values()], metas: [...metas.values()], streams: [...streams.values()] };
    const replacement = replacementOf({ link, accounts: [], ...rows }, [], serverName('n2'));
    expect(replacement).toMatchObject({ stage: 'refill', streams: { done: 0, of: 1 } });
  });

  it('degrades the cluster before it is an incident', () => {
    const { summary, metas, now } = modelOf();
    const problems = { count: 0, worst: null, setAside: 0 };
    const input = { summary, metas: [...metas.values()], accounts: [], problems, stale: null, now };
    expect(overviewHeadline(t, input)).toMatchObject({
      verdict: 'Degraded',
      reason: '1 stream has a replica that lacks messages.',
    });
  });
});

it('replicas are not called in sync while an incident says that they differ', () => {
  const stream = streamIn(assessedModel(three, {}), 'S')!;
  expect(streamSummaryKey(stream, [{ code: 'replicaConfigDiffers' }])).toBe('disagreeing');
  expect(streamSummaryKey(stream, [{ code: 'streamNearlyFull' }])).toBe('healthy');
});

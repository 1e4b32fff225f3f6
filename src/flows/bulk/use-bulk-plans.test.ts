import { expect, it } from 'vitest';
import { bulkCommand } from '#domain/actions/bulk/bulk.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import { planCommand } from '#domain/actions/rules/actions.ts';
import { serverName } from '#domain/base/ids.ts';
import { ok } from '#lib/result.ts';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { streamsToRetry } from './use-bulk-plans.ts';

it('a move is retried for what it has not done or had to wait for, and not for a stream without a replica there', () => {
  const cluster = aCluster()
    .withServers('n1', 'n2', 'n3', 'n4')
    .withStream('DONE', ['n1', 'n2', 'n3'], { config: true })
    .withStream('LEFT', ['n1', 'n2', 'n3'], { config: true })
    .withStream('ELECTING', ['n1', 'n2', 'n3'], { config: true, leader: null })
    .withStream('ELSEWHERE', ['n2', 'n3', 'n4'], { config: true });
  const model = modelOf(cluster.poll(0), 200);
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'] };
  const planned = [...model.streams.values()].map((stream) => {
    const command = bulkCommand({ kind: 'streamMove', server: serverName('n1') }, stream.key);
    return { stream, answer: ok(planCommand(model, command, context)) };
  });
  const left = streamsToRetry(planned, new Set([streamIn(model, 'DONE')!]));
  expect(left.map(({ name }) => name).sort()).toEqual(['ELECTING', 'LEFT']);
});

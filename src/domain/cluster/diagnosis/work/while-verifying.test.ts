import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { position, work, worker } from '#testing/work-states.ts';
import { workRules } from './rules.ts';
import { readerPrefix } from '#domain/cluster/verification/readers.ts';

/** The findings about a full stream whose consumers have a backlog and no client. */
function findingsWith(...names: string[]) {
  const S = {
    config: { maxMessages: 10, discard: 'new' } as const,
    state: { messages: 10, firstSeq: 1, lastSeq: 10 },
    consumers: names.map((name) =>
      worker({ delivered: position(0), ackFloor: position(0), pending: 10, waiting: 0 }, {}, name),
    ),
  };
  const { findings } = new Watch(workRules).keep(work({ S }), 400_000).replay;
  return findings.filter(({ severity }) => severity !== 'advice').map(({ code }) => code);
}

it('the rules judge everything but the readers while replicas are verified', () => {
  const usual = findingsWith('worker');
  expect(usual).toEqual(['streamFull', 'consumerNoPulls']);
  expect(findingsWith('worker', `${readerPrefix}1`)).toEqual(usual);
});

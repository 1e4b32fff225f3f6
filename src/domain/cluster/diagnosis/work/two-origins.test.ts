import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { serverTime, twoStreams, work } from '#testing/work-states.ts';
import { metadataOfMark } from '#domain/cluster/model/failover-mark.ts';

const origin = [...new Watch().keep(work({}), 2000).replay.model.streams.values()].find(({ name }) => name === 'UP')!;
const metadata = metadataOfMark({ origin: origin.key, sequence: 10, time: serverTime(0) });
const promoted = { config: { subjects: ['orders.>'], other: { metadata } } };
const listening = (subject: string) => ({ S: promoted, UP: { config: { subjects: [subject] } } });

it('is raised while the old origin listens on the subjects of the promoted stream, and ends when it is closed', () => {
  const watch = new Watch().keep(work(listening('orders.*')), 20_000);
  expect(watch.find('twoOrigins')).toMatchObject({ severity: 'P1', values: { origin: 'UP', subjects: ['orders.*'] } });
  expect(watch.keep(work(listening('$CONCLAVE.CLOSED.a')), 120_000).find('twoOrigins')).toBeUndefined();
});

it('is not raised while the old origin is down, nor without a failover', () => {
  const down = work(listening('orders.*'), twoStreams.kill('n2'));
  const unmarked = work({ ...listening('orders.*'), S: { config: { subjects: ['orders.>'] } } });
  for (const state of [down, unmarked]) expect(new Watch().keep(state, 30_000).find('twoOrigins')).toBeUndefined();
});

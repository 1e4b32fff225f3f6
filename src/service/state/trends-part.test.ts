import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { TrendHistory } from '#domain/cluster/trends/history.ts';
import { restoreTrends, savedTrends } from './trends-part.ts';

it.each([3, 4000, 20_000])('restores every value of %i streams', (streams) => {
  const [saved, restored] = [new TrendHistory(), new TrendHistory()];
  const table = saved.tables.stream.minutes;
  for (let frame = 0; frame < 6; frame += 1) {
    table.begin(frame * 5000, 5000, streams);
    for (let index = 0; index < streams; index += 1) table.put(String(index), [frame, index]);
  }
  restoreTrends(restored, [...savedTrends(saved)], localMs(30_000));
  const valuesOf = ({ tables }: TrendHistory) => tables.stream.minutes.saved.frames.map(({ values }) => values.join());
  expect(valuesOf(restored)).toEqual(valuesOf(saved));
});

it('keeps the history of a release that recorded fewer metrics', () => {
  const [saved, restored] = [new TrendHistory(), new TrendHistory()];
  const table = saved.tables.account.minutes;
  table.begin(0, 5000);
  for (const id of ['n1', 'n2']) table.put(id, [1, 2, 3]);
  const older = [...savedTrends(saved, ['minutes'])].find(({ kind }) => kind === 'account')!;
  restoreTrends(restored, [{ ...older, kind: 'server', metrics: 'storage,gone,rate' }], localMs(5000));
  expect(restored.tables.server.minutes.saved.frames[0]?.values.join()).toBe('3,1,NaN,NaN,NaN,3,1,NaN,NaN,NaN');
});

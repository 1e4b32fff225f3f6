import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { at } from '#testing/builders.ts';
import { englishTranslator } from '#text/english.ts';
import { chartsOf, comparedLanes } from './lanes.tsx';

const trend = { since: at(0), asOf: at(0), from: at(0), step: 5000, isRecentOnly: false, lines: {}, forecast: null };

function coloursOf(names: readonly (string | null)[]) {
  const shares = names.map((name) => ({ id: name ?? '', name, values: [1], latest: 1 }));
  const { lanes } = chartsOf(englishTranslator(), 'stream', { ...trend, shares }, 'hour', at(5000));
  return lanes.find(({ id }) => id === 'unprocessed')!.layers.map(({ shade }) => shade);
}

it('gives each consumer of a stream a colour of its own, and grey only to the remainder', () => {
  const three = ['series-1', 'series-2', 'series-3'];
  expect(coloursOf(['a', 'b', 'c', 'd'])).toEqual([...three, 'series-4']);
  expect(coloursOf(['a', 'b', 'c', null])).toEqual([...three, 'muted']);
});

it('compares servers at the same times although their steps differ, and hatches only where none is known', () => {
  const server = (from: number, step: number, values: (number | null)[]) => ({
    ...trend,
    from: at(from),
    step,
    shares: [],
    lines: { rate: { values, latest: null } },
  });
  const trends = new Map([
    [serverName('n1'), server(0, 30_000, [1, null, null, 4])],
    [serverName('n2'), server(60_000, 60_000, [7])],
  ]);
  const [rate] = comparedLanes(englishTranslator(), trends, 'hour', at(120_000)).lanes;
  expect(rate!.layers.map(({ values }) => values)).toEqual([
    [1, null, null, 4],
    [null, null, 7, 7],
  ]);
  expect(rate!.gaps).toEqual([{ from: at(30_000), to: at(60_000) }]);
});

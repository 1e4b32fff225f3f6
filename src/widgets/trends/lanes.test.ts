import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { englishTranslator } from '#text/english.ts';
import { shadeClass } from '#ui/time-chart/chart.ts';
import { lanesOf } from './lanes.tsx';

function coloursOf(names: readonly (string | null)[]) {
  const shares = names.map((name) => ({ id: name ?? '', name, values: [1], latest: 1 }));
  const trend = { since: at(0), asOf: at(0), from: at(0), step: 5000, isRecentOnly: false, lines: {}, forecast: null };
  const lanes = lanesOf(englishTranslator(), 'stream', { ...trend, shares });
  return lanes.find(({ id }) => id === 'unprocessed')!.layers.map(({ shade }) => shadeClass[shade]);
}

it('gives each consumer of a stream a colour of its own, and grey only to the remainder', () => {
  const three = ['text-series-1', 'text-series-2', 'text-series-3'];
  expect(coloursOf(['a', 'b', 'c', 'd'])).toEqual([...three, 'text-series-4']);
  expect(coloursOf(['a', 'b', 'c', null])).toEqual([...three, 'text-text-3']);
});

import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { seriesStyle } from './series-style.ts';

const servers = ['n1', 'n2', 'n10'].map(serverName);
const stylesOf = (...names: string[]) => names.map((_, index) => seriesStyle(names.map(serverName), index, servers));

it('a line has its server’s colour, whatever the other lines are', () => {
  expect(stylesOf('n10', 'n2').map(({ shade }) => shade)).toEqual(['series-3', 'series-2']);
  expect(stylesOf('n2')).toEqual([{ shade: 'series-2', dash: undefined }]);
});

it('lines of one colour differ in their dashes', () => {
  expect(new Set(stylesOf('n1', 'n1', 'n1', 'n1', 'n1').map(({ dash }) => dash)).size).toBe(5);
});

// @vitest-environment jsdom
import { renderHook } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { useColumnChoice } from './column-choice.ts';
import { useResizedWidths } from './column-widths.ts';

function read(kind: string, useValues: (table: string) => Iterable<unknown>, stored: string) {
  const table = `holding ${stored}`;
  localStorage.setItem(`conclave.${kind}.${table}`, stored);
  onTestFinished(() => localStorage.clear());
  return [...renderHook(() => useValues(table)).result.current];
}

test.each(['', '{"tags":', 'null', '[true]', '7'])('a stored choice of %j is the default', (stored) => {
  expect(read('columns', useColumnChoice, stored)).toEqual([]);
});

test('the readable part of a damaged choice is kept', () => {
  expect(read('columns', useColumnChoice, '{"tags":false,"cpu":"yes","rtt":true}')).toEqual([
    ['tags', false],
    ['rtt', true],
  ]);
});

test('a stored width that no user can set is ignored', () => {
  expect(read('widths', useResizedWidths, '{"name":300,"cpu":-5,"rtt":"80","tags":1e9}')).toEqual([['name', 300]]);
});

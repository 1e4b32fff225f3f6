import { expect, test } from 'vitest';
import { parseChoice } from './column-choice';

test.each([null, '', '{"tags":', 'null', '[true]', '7'])('a stored choice of %j is the default', (stored) => {
  expect(parseChoice(stored).size).toBe(0);
});

test('the readable part of a damaged choice is kept', () => {
  expect([...parseChoice('{"tags":false,"cpu":"yes","rtt":true}')]).toEqual([
    ['tags', false],
    ['rtt', true],
  ]);
});

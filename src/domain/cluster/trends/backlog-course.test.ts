import { expect, it } from 'vitest';
import { backlogCourse } from './backlog-course.ts';
import type { TrendValues } from './trend.ts';

const step = 10_000;
const ramp = (from: number, by: number, points: number) => Array.from({ length: points }, (_, at) => from + by * at);

function courseOf(backlog: TrendValues, way: 'rising' | 'falling', rates: TrendValues = backlog.map(() => 5)) {
  const lines = { unprocessed: { values: backlog, latest: null }, rate: { values: rates, latest: null } };
  return backlogCourse({ lines, step }, way);
}

it('begins where a level backlog started to rise', () => {
  const course = courseOf([...ramp(0, 0, 30), ...ramp(200, 200, 18)], 'rising');
  expect(course).toEqual({ lasted: 180_000, delivered: 5, growth: 20 });
});

it('begins at the latest turn, although the backlog was lower long before', () => {
  const backlog = [...ramp(0, 1000, 10), ...ramp(10_000, -500, 10), ...ramp(5000, 100, 7)];
  expect(courseOf(backlog, 'rising')).toMatchObject({ lasted: 60_000, growth: 10 });
});

it('lasts through a short dip and a missing sample', () => {
  expect(courseOf([0, 100, 200, 150, null, 300, 400], 'rising')).toMatchObject({ lasted: 60_000 });
});

it('takes its rates from the last two minutes', () => {
  const backlog = [...ramp(9000, -10, 20), ...ramp(8800, -300, 13)];
  const rates = [...ramp(1, 0, 21), ...ramp(40, 0, 12)];
  expect(courseOf(backlog, 'falling', rates)).toEqual({ lasted: 320_000, delivered: 40, growth: -30 });
});

it.each<[string, TrendValues]>([
  ['goes the other way', ramp(900, -100, 8)],
  ['has no history', []],
  ['has not been sampled lately', [0, 100, 200, null, null, null]],
])('is unknown for a backlog that %s', (_, backlog) => {
  expect(courseOf(backlog, 'rising')).toBeNull();
});

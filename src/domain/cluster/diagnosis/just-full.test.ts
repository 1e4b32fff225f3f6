import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { monitored, work } from '#testing/work-states.ts';
import { countProblems } from './incident.ts';
import { intentId, type FindingIntent } from './intent.ts';
import { justFull } from './just-full.ts';
import { streamSubject } from './subjects.ts';
import { worstState } from './worst-state.ts';

const rejecting = { discard: 'new', maxMessages: 100 } as const;
const fullFor = (ms: number, other = {}) =>
  new Watch().keep(work({}), 20_000).keep(work({ S: { config: { ...rejecting, other } } }), ms).replay;

it('a full stream counts from the first poll, and then through its finding', () => {
  const { model, diagnosis } = fullFor(2000);
  const problems = { ...countProblems([], 0), ...justFull(model, diagnosis, new Map()) };
  expect(problems.justFull).toEqual({ count: 1, first: 'APP / S' });
  expect(worstState({ summary: model.summary, problems }).mark).toBe('warn');
  const later = fullFor(40_000);
  expect(justFull(later.model, later.diagnosis, new Map())).toEqual({});
});

it('it does not count if that is intended, or if the stream is not monitored', () => {
  const replay = fullFor(2000);
  const intents = new Map([[intentId('streamFull', streamSubject(replay.stream('S')!)), {} as FindingIntent]]);
  expect(justFull(replay.model, replay.diagnosis, intents)).toEqual({});
  const { model, diagnosis } = fullFor(2000, monitored({ enabled: 'false' }));
  expect(justFull(model, diagnosis, new Map())).toEqual({});
});

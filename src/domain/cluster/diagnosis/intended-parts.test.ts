import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { englishTranslator } from '#text/english.ts';
import { intentTitle } from '#text/findings/finding-text.ts';
import { serverName } from '#domain/base/ids.ts';
import { groupByCause } from './causes.ts';
import { bad, type FindingCandidate } from './finding-rule.ts';
import { advanceTracks, findingOf } from './hysteresis.ts';
import { IntendedParts } from './intended-parts.ts';
import { intendableCodes, intentId, type Intents } from './intent.ts';
import { serverSubject } from './subjects.ts';

const subject = (name: string) => serverSubject(serverName(name));
const full = { code: 'streamFull', severity: 'P2' } as const;
const id = intentId(full.code, subject('a'));
const intents: Intents = new Map([[id, { ...full, id, kind: 'intended', name: 'a', by: 'ada', at: at(0) }]]);

function found(names: string, change: Partial<FindingCandidate> = {}, parts = new IntendedParts()) {
  const [first = '', ...rest] = names.split(' ');
  const subjects = [subject(first), ...rest.map(subject)] as const;
  const members = subjects.map(({ name }) => ({ severity: change.severity ?? full.severity, values: { name } }));
  const results = bad({ ...full, id: 'G', subjects, members, values: { name: first }, ...change });
  return parts.divide([...advanceTracks(new Map(), results, at(0)).values()], intents).map(findingOf);
}

it('covers the way to the intended state, but nothing else or worse', () => {
  const changes = [{}, { code: 'streamNearlyFull' }, { code: 'streamLagging' }, { severity: 'P1' }] as const;
  expect(changes.map((change) => found('a', change)[0]?.intent)).toEqual([id, id, undefined, undefined]);
});

it('gives a new member of a group its own finding and evidence', () => {
  expect(found('a b')).toMatchObject([
    { count: 1, values: { name: 'b' } },
    { count: 1, intent: id },
  ]);
});

it.each([
  [
    ['a', 'a b', 'b', 'a'],
    [undefined, 'G:others', 'G:others', undefined],
  ],
  [
    ['b', 'a b', 'b', 'a'],
    ['G', 'G', 'G', undefined],
  ],
])('keeps the id of what is not intended through %j', (course, ids) => {
  const parts = new IntendedParts();
  expect(course.map((names) => found(names, {}, parts).find(({ intent }) => !intent)?.id)).toEqual(ids);
});

it('hides no consequence', () => {
  expect(groupByCause([...found('a'), ...found('b', { id: 'H', causedBy: ['G'] })], [])).toHaveLength(2);
});

it.each(intendableCodes)('names %s without its values', (code) => {
  expect(intentTitle(englishTranslator(), { code, name: 'LOCKS' })).toMatch(/^[^{]*LOCKS[^{]*$/);
});

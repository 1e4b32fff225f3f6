import { expect, test } from 'vitest';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { attentionOf } from './attention.ts';

const incident = (severity: string, triage: string | null = null, more = {}) =>
  ({ id: severity, severity, phase: 'open', since: 0, triage: triage && { kind: triage }, ...more }) as Incident;

test.each([
  ['nothing', [], 'ok', false, 0],
  ['advice', [incident('advice')], 'ok', false, 0],
  ['an early warning', [incident('P3')], 'ok', false, 1],
  ['a P2', [incident('P2')], 'warn', true, 1],
  ['an acknowledged P2', [incident('P2', 'acknowledged')], 'warn', false, 1],
  ['an acknowledged P1', [incident('P1', 'acknowledged')], 'crit', true, 1],
  ['a recovering P1', [incident('P1', null, { phase: 'recovering' })], 'busy', false, 0],
  ['a muted outage', [incident('P1', 'muted')], 'crit', false, 0],
  ['an outage that no rule has reported yet', [], 'crit', true, 0],
] as const)('%s', (_name, incidents, verdict, isAlarm, count) => {
  const attention = attentionOf(incidents, verdict);
  expect([attention.isAlarm, attention.problems.length]).toEqual([isAlarm, count]);
});

test('puts the worst first, then what nobody has acknowledged, then the oldest', () => {
  const ordered = [
    incident('P1', 'acknowledged', { since: 9 }),
    incident('P2', null, { since: 5 }),
    incident('P2', null, { since: 6 }),
    incident('P2', 'acknowledged'),
    incident('P3'),
  ];
  expect(attentionOf(ordered.toReversed(), 'crit').problems).toEqual(ordered);
});

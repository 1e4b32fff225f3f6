import { expect, test } from 'vitest';
import type { ConsumerRow } from './consumer-row.ts';
import { consumersBehind } from './consumers-behind.ts';

const row = (name: string, unprocessed: number | null, kind: string, state = 'healthy') =>
  ({ name, unprocessed, state, drain: { kind } }) as ConsumerRow;

test('lists stuck consumers first, then the largest backlogs, and counts the others', () => {
  const { rows, ...counts } = consumersBehind([
    row('done', 0, 'empty'),
    row('busy', 9000, 'keepingUp'),
    row('slow', 700, 'growing'),
    row('new', 5000, 'unknown'),
    row('stalled', 3, 'idle', 'stalled'),
    row('perhaps', 12, 'unknown'),
    row('leaderless', null, 'unknown', 'unavailable'),
  ]);
  expect(rows.map(({ name }) => name)).toEqual(['stalled', 'new', 'slow']);
  expect(counts).toEqual({ behind: 3, unknown: 2, total: 7 });
});

test('counts all that are behind, but lists only the worst', () => {
  const { rows, behind } = consumersBehind(Array.from({ length: 500 }, (_, index) => row('c', index + 1, 'growing')));
  expect([behind, rows.length, rows[0]?.unprocessed]).toEqual([500, 20, 500]);
});

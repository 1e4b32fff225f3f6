import { expect, it } from 'vitest';
import { unknownText } from '#text/format.ts';
import { formatModified } from './modified-text.ts';

it('shows the same time whichever time zone the client wrote', () => {
  expect(formatModified('2026-11-21T23:00:00.123456789+08:00')).toBe(formatModified('2026-11-21T15:00:00Z'));
  expect(formatModified('2026-11-21T15:00:00Z')).toMatch(/^2026-11-2\d \d\d:\d\d:00$/);
});

it.each(['', 'yesterday'])('shows the time "%s" as unknown', (modified) => {
  expect(formatModified(modified)).toBe(unknownText);
});

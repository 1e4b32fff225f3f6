import { expect } from 'vitest';

type Answers = Partial<Readonly<Record<'changes' | 'removed' | 'clients', readonly string[]>>>;

/** A plan answers its three questions in at most 60 words. */
export function expectFewWords({ changes = [], removed = [], clients = [] }: Answers): void {
  const text = [...changes, ...removed, ...clients].join(' ');
  expect(text).not.toBe('');
  expect(text.split(' ').length, text).toBeLessThanOrEqual(60);
}

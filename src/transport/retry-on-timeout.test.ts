import { expect, it } from 'vitest';
import { err, ok, type Result } from '#lib/result.ts';
import { retryOnTimeout } from './retry-on-timeout.ts';
import type { TransportError } from './transport.ts';

function asked(...answers: readonly Result<string, TransportError>[]) {
  const deadlines: number[] = [];
  const answer = retryOnTimeout((deadlineMs) => {
    deadlines.push(deadlineMs);
    return Promise.resolve(answers[deadlines.length - 1] ?? err({ code: 'closed' } as const));
  });
  return { deadlines, answer };
}

it('retries once with a longer deadline after a timeout', async () => {
  const { deadlines, answer } = asked(err({ code: 'timeout' }), ok('here'));
  expect(await answer).toEqual(ok('here'));
  expect(deadlines).toEqual([1000, 3000]);
});

it('does not retry after a reply or any error other than a timeout', async () => {
  for (const first of [ok('here'), err({ code: 'noResponders' } as const)]) {
    const { deadlines, answer } = asked(first);
    expect(await answer).toEqual(first);
    expect(deadlines).toEqual([1000]);
  }
});

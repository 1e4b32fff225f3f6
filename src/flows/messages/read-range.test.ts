import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import type { RunAccountQuery } from '#state/account/use-account-query.ts';
import { readRange } from './read-range.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const at = (minute: number) => Date.UTC(2026, 10, 21, 1, minute);

/** A stream with messages stored at `times`, to which `arriving` is added after each request. */
async function rangeOf(first: string, last: string, times: number[], arriving: number[] = []) {
  const ask = (name: string, { time }: { time: number }) => {
    const state = { firstSeq: 1, lastSeq: times.length, messages: times.length };
    const value = name === 'sequenceAt' ? times.findIndex((one) => one >= time) + 1 || null : { state };
    times.push(...arriving.splice(0, 1));
    return Promise.resolve(ok(value));
  };
  const read = await readRange(ask as RunAccountQuery, stream, { first, last });
  return read.ok ? read.value.range : read.error;
}

it.each([
  ['', '', { from: 1, to: 4 }],
  ['2', '9', { from: 2, to: 4 }],
  ['2026-11-21 01:02Z', '2026-11-21 01:03Z', { from: 2, to: 3 }],
  ['2026-11-21 01:05Z', '', null],
  ['', '2026-11-21 01:00Z', null],
  ['3', '2', null],
])('reads the range from "%s" to "%s"', async (first, last, range) => {
  expect(await rangeOf(first, last, [at(1), at(2), at(3) + 59_000, at(4)])).toEqual(range);
});

it('leaves out a message that arrives while the end is looked up', async () => {
  expect(await rangeOf('', '2026-11-21 01:03Z', [at(1)], [at(4), at(5)])).toEqual({ from: 1, to: 1 });
});

it('has no range without the state of the stream', async () => {
  const failure = err({ kind: 'silent' } as const);
  expect(await readRange(() => Promise.resolve(failure), stream, { first: '', last: '' })).toEqual(failure);
});

import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { replyOf } from '#testing/command-session.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { subjects } from './subjects.ts';

const pageSize = 10;
const asker = { service: { person: 'alice' } };

/**
 * Simulates a stream with `count` subjects. Like a real server, it returns one page at a time and recounts all subjects
 * for each.
 */
function world(count: number, limitBytes = Infinity) {
  const held = { bytes: 0 };
  const lease = () => ({
    grow: (bytes: number) => ((held.bytes += bytes) > limitBytes ? { kind: 'overBudget' } : null),
    release: () => (held.bytes = 0),
  });
  const asked: number[] = [];
  const clock = { ms: 1000 };
  const ask = (_account: unknown, { body }: { body: string }) => {
    const { offset = 0 } = JSON.parse(body) as { readonly offset?: number };
    asked.push(offset);
    const names = Array.from({ length: count }, (_, index) => `s.${String(index).padStart(4, '0')}`);
    const page = Object.fromEntries(names.slice(offset, offset + pageSize).map((name) => [name, 1]));
    return Promise.resolve(replyOf({ total: count, offset, limit: pageSize, state: { subjects: page } }));
  };
  const deps = {
    clock: { now: () => localMs(clock.ms) },
    apiPrefix: () => ['$JS', 'API'],
    senders: { ask },
    contents: { budget: { lease } },
  } as unknown as PipelineDeps;
  const read = async (wanted: number, notBefore = 0) => {
    const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
    const query = { stream, filter: '>', under: 's', search: '', sort: 'name', notBefore, wanted } as const;
    const page = await subjects(deps, { ...query, offset: 0, limit: 100 }, new AbortController().signal, asker);
    if (!page.ok) throw new Error(page.error.kind);
    return [page.value.read, page.value.total];
  };
  return { asked, clock, held, read };
}

it('the first page of subjects is read immediately, and further pages on demand', async () => {
  const { asked, clock, read } = world(25);
  expect(await read(1)).toEqual([10, 25]);
  expect(asked).toEqual([0]);
  expect(await read(11)).toEqual([20, 25]);
  expect(await read(1)).toEqual([20, 25]);
  expect(await read(21)).toEqual([25, 25]);
  expect(await read(26)).toEqual([25, 25]);
  expect(asked).toEqual([0, 10, 20]);
  clock.ms = 2000;
  expect(await read(1, 2000)).toEqual([10, 25]);
  expect(asked).toEqual([0, 10, 20, 0]);
});

it('a list that outgrows the budget is refused, and what was read of it stays', async () => {
  const { held, read } = world(100, 2500);
  expect(await read(11)).toEqual([20, 100]);
  await expect(read(21)).rejects.toThrow('overBudget');
  expect(held.bytes).toBe(0);
  expect(await read(1)).toEqual([20, 100]);
});

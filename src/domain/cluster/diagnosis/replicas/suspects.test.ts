import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { shortestPeriods } from '#domain/replies/observation.ts';
import { Suspects } from './suspects.ts';

it('puts a member first that joins its group much later', () => {
  const suspects = new Suspects<string>();
  const run = (ms: number, ...keys: readonly string[]) => {
    for (const key of keys)
      suspects.add(
        { now: at(ms), periods: shortestPeriods },
        { key, id: 'group', member: key, holdFor: 0, asOf: null },
      );
    const subjects = [{ kind: 'cluster', name: '' }] as const;
    return suspects.results((members) => ({ code: 'streamOffline', severity: 'P1', subjects, values: { members } }));
  };
  run(0, 'a');
  run(10_000, 'a', 'b');
  const candidate = { since: at(0), values: { members: ['c', 'a', 'b'] } };
  expect(run(120_000, 'a', 'b', 'c')).toMatchObject([{ candidate }]);
});

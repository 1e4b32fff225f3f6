import { expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { AdvisoryCheck, echoTime } from './advisory-check.ts';

it('checks the accounts of all that ask at the same time, each once', async () => {
  const clock = fakeClock();
  const asked: string[] = [];
  const check = new AdvisoryCheck({
    clock,
    ask: (account) => {
      asked.push(account);
      return Promise.resolve('answered');
    },
    onError: (error) => expect.unreachable(String(error)),
  });
  const accounts = ['HEARD', 'A', 'B', 'A'].map(accountId);
  check.hear(accountId('HEARD'), clock.now());
  for (const account of accounts) check.check([account]);
  await clock.advance(0);
  expect(asked).toEqual(['A', 'B']);
  await clock.advance(echoTime);
  expect(accounts.map((account) => check.of(account).state)).toEqual(['received', 'missing', 'missing', 'missing']);
});

it('does not call advisories missing if a new subscription missed only the first', async () => {
  const clock = fakeClock();
  const subscribedAt = clock.now() + 100;
  const check = new AdvisoryCheck({
    clock,
    ask: (account) => {
      if (clock.now() >= subscribedAt) check.hear(account, clock.now());
      return Promise.resolve('answered');
    },
    onError: (error) => expect.unreachable(String(error)),
  });
  check.check([accountId('A')]);
  await clock.advance(0);
  await clock.advance(echoTime);
  expect(check.of(accountId('A')).state).toBe('received');
});

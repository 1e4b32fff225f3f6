import { expect, it } from 'vitest';
import { EchoGuard } from '#collect/api/echo-guard.ts';
import { accountId } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { RepeatedReads } from './repeated-reads.ts';

it('holds back only what a page repeats in such an account, and not past an action', async () => {
  const clock = fakeClock();
  const echo = new EchoGuard({ clock, tenant: undefined, prefixOf: () => null });
  echo.setStoring(new Map([[accountId('APP'), Infinity]]));
  const repeats = new RepeatedReads(echo, clock);
  const done: string[] = [];
  const run = (name: string, op: string, args: object, isRepeat = true) => {
    const call = { signal: new AbortController().signal, sent: () => undefined, isRepeat };
    void repeats.run(op, args, call, () => Promise.resolve(done.push(name)));
  };
  const detail = (account: string) => ({ name: 'consumerDetail', args: { consumer: `\n${account}\nS\nC` } });
  run('in turn', 'accountQuery', detail('APP'));
  run('held', 'accountQuery', detail('APP'));
  run('plan', 'planCommand', { kind: 'streamDelete', stream: '\nAPP\nS' });
  run('first', 'accountQuery', detail('APP'), false);
  run('elsewhere', 'accountQuery', detail('OTHER'));
  await clock.advance(30_000);
  expect(done).toEqual(['in turn', 'first', 'elsewhere']);
  await clock.advance(30_000);
  expect(done.slice(3)).toEqual(['held']);
  run('action', 'runCommand', {});
  await clock.advance(2000);
  expect(done.slice(4)).toEqual(['action', 'plan']);
});

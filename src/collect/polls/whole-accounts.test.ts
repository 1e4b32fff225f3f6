import { expect, it } from 'vitest';
import { accountId, serverName } from '#domain/base/ids.ts';
import { err } from '#lib/result.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { PollBudget } from '#collect/rounds/budget.ts';
import { HeavyRequestQueue } from '#collect/rounds/heavy-request-queue.ts';
import { Roster } from '#collect/rounds/roster.ts';
import { ReplySizes } from './reply-sizes.ts';
import { WholeAccounts } from './whole-accounts.ts';

const [n1, n2] = [serverName('n1'), serverName('n2')];

it.each([
  ['each server while it writes a large reply', 20_000, [], [n1, n2]],
  ['no server that has died before its turn, and does not ask it', 20_000, [n1], [n2]],
  ['no server for a small reply', 6000, [], [null, null]],
])('reading in turn counts as busy %s', async (_, consumers, dead, expected) => {
  const [clock, roster] = [fakeClock(), new Roster()];
  for (const server of [n1, n2]) roster.replied(server, 1);
  const busy: unknown[] = [];
  const gather = () => {
    busy.push(roster.busy);
    return Promise.resolve(err({ code: 'timeout' } as const));
  };
  const whole = new WholeAccounts(
    {
      clock,
      roster,
      transport: { gather },
      budget: new PollBudget(clock),
      lane: new HeavyRequestQueue(),
      signal: new AbortController().signal,
      take: () => expect.unreachable(),
      pause: () => Promise.resolve(void roster.missed(dead)),
      round: async ({ subject, body, deadlineMs }, turns) => {
        await turns!.gather(subject, body, { deadlineMs });
        return { answered: new Set(), bytes: 0 } as never;
      },
    },
    new ReplySizes({ assetsOf: () => new Map([n1, n2].map((server) => [server, consumers])) }, clock),
  );
  await whole.read(3, accountId('APP'));
  expect(busy).toEqual(expected);
  expect(roster.busy).toBeNull();
});

import { expect, it } from 'vitest';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import { between, none } from '#domain/cluster/balance/bounds.ts';
import { englishTranslator } from '#testing/messages.ts';
import { balanceHeadline } from './balance-text.ts';

const clean = { kind: 'stream', since: 1, asOf: 2, writes: 'accepted', failed: none, removedUnread: none };
const cannotTell = { tone: 'unknown', text: 'The servers’ figures cannot tell whether a message was lost.' };
const noLoss = { tone: 'ok', text: 'No lost message was found.' };

it.each([
  ['removedUnread', cannotTell],
  ['failed', cannotTell],
  ['notCopied', cannotTell],
  ['skipped', cannotTell],
  ['discarded', cannotTell],
  ['unheld', noLoss],
])('the headline of a balance whose %s is 0 to 9', async (line, expected) => {
  const balance = { ...clean, [line]: between(0, 9) } as unknown as MessageBalance;
  expect(balanceHeadline(await englishTranslator(), balance, true)).toEqual(expected);
});

import { describe, expect, it } from 'vitest';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { isTypedAs, withAcceptedLoss } from './typed-confirmation.ts';

const target = { kind: 'server', name: serverName('n5') } as const;
const command: Command = {
  kind: 'serverRemove',
  domain: domainName(''),
  target,
  givenUp: { streams: 0, accounts: [] },
};

/** The accounts whose loss the typed text confirms, among those with unknown streams. */
function givenUp(typed: string, ...unknownAccounts: readonly string[]) {
  const plan = { command, effect: { kind: 'serverGoes', target, lost: [], unknownAccounts } } as unknown as Plan;
  const next = withAcceptedLoss(command, plan, { target: 'n5', accounts: typed });
  return next.kind === 'serverRemove' ? [...next.givenUp.accounts].sort() : null;
}

describe('accounts whose loss is confirmed by name', () => {
  it('are the typed ones, in any order and with any whitespace between them', () => {
    expect(givenUp(' ORDERS \t APP ', 'APP', 'ORDERS')).toEqual(['APP', 'ORDERS']);
    expect(givenUp('APP', 'APP', 'ORDERS')).toEqual(['APP']);
    expect(givenUp('AP', 'APP')).toEqual([]);
    expect(givenUp('* APP', 'APP', '*')).toEqual(['*', 'APP']);
  });

  it('may be typed as they are shown', () => {
    expect(givenUp('A\\u200bB', 'A\u200bB', 'AB')).toEqual(['A\u200bB']);
    expect(givenUp('A B', 'A\u00a0B', 'A B')).toEqual(['A B']);
  });

  it('may have spaces in their names', () => {
    expect(givenUp('Team A  Team', 'Team', 'Team A')).toEqual(['Team', 'Team A']);
    expect(givenUp('Team A', 'Team', 'Team A')).toEqual(['Team A']);
    expect(givenUp('A B', 'A', 'B')).toEqual(['A', 'B']);
  });
});

it.each([
  [' ORDERS ', 'ORDERS', true],
  ['orders', 'ORDERS', false],
  ['a\\u200bb', 'a\u200bb', true],
  ['a\u200bb', 'a\u200bb', true],
  ['ab', 'a\u200bb', false],
  ['a\u3000', 'a\u3000', true],
  ['a', 'a\u3000', false],
  ['a \u00a0b', 'a  b', true],
  ['cafe\\u0301', 'cafe\u0301', true],
  ['cafe\u0301', 'caf\u00e9', true],
  ['', ' ', false],
])('typing %j confirms the name %j: %s', (typed, name, confirms) => {
  expect(isTypedAs(typed, name)).toBe(confirms);
});

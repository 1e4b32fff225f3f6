import { expect, it } from 'vitest';
import { aFailure, consumerOf, ledgerOf, failuresUpTo } from '#testing/failure-reports.ts';
import { accountId } from '#domain/base/ids.ts';
import {
  allFailures,
  candidatesOf,
  notRead,
  pageOf,
  selectedOf,
  type FailureFilter,
  type FailureQuery,
  type ReadContents,
} from './listing.ts';

const reason = { event: 'messageTerminated', why: 'no stock' } as const;
const other = consumerOf('worker', 'OTHER');
const ledger = ledgerOf([...failuresUpTo(150), aFailure(151, reason), aFailure(152, { consumer: other })]);
ledger.change(ledger.failures[0]!, { isDismissed: true });

function list(asked: Partial<FailureFilter>, query: Partial<FailureQuery> = {}, contentsOf = notRead) {
  const filter = { ...allFailures, ...asked };
  return pageOf(candidatesOf(ledger, filter), { filter, groupBy: null, offset: 0, ...query }, contentsOf);
}

it('gives pages of the newest first, and counts every state whichever is asked for', () => {
  const sequencesFrom = (offset: number) => list({ state: 'open' }, { offset }).rows.map(({ sequence }) => sequence);
  expect([sequencesFrom(0).length, sequencesFrom(0)[0], sequencesFrom(149), sequencesFrom(999)]).toEqual([
    100,
    152,
    [3, 2],
    [],
  ]);
  expect(list({ state: 'dismissed' })).toMatchObject({ total: 1, states: { waiting: 151, dismissed: 1 } });
});

it.each(['consumer', 'reason'] as const)('has groups by %s that narrow the filter to their messages', (groupBy) => {
  const { groups, rows } = list({}, { groupBy });
  expect([rows, groups]).toMatchObject([[], [{ messages: 151, open: 150 }, { messages: 1 }]]);
  expect(groups.map(({ by }) => list(by).total)).toEqual([151, 1]);
});

it('matches only contents that have been read, and groups the others apart', () => {
  const read: ReadContents = ({ id }) => (id > 149 ? { subject: `s${String(id)}`, hasText: id === 150 } : undefined);
  expect(list({ text: 'x' }, {}, read).rows).toMatchObject([{ id: 150 }]);
  expect(list({}, { groupBy: 'subject' }, read).groups.map(({ by }) => by)).toEqual([
    {},
    { subject: 's150' },
    { subject: 's151' },
  ]);
});

it('selects picked messages once each, in any state, but only within the filter’s account, stream and consumer', () => {
  const only = ['APP', 'APP', 'OTHER', 'NONE'].map((account) => ({ account: accountId(account), id: 1 }));
  const selected = (filter: Partial<FailureFilter>) =>
    selectedOf(ledger, { filter: { ...allFailures, ...filter }, only }).map(({ account }) => account);
  expect([selected({ state: 'open' }), selected({ consumer: other })]).toEqual([['APP', 'OTHER'], ['OTHER']]);
});

// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import { afterEach, beforeAll, expect, test } from 'vitest';
import type { ActivityEvent, ActivityRow } from '../domain/actions/audit/activity';
import { localMs } from '../domain/base/time';
import { loadEnglishMessages } from '../testing/messages';
import { ActivityList } from './activity-list';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

/** The texts of a row after its time. */
function cellsOf(event: ActivityEvent, rest: Partial<Pick<ActivityRow, 'subject' | 'from' | 'to'>> = {}) {
  const at = localMs(0);
  const row = { id: '1', at, since: at, times: 1, subject: '', place: null, from: null, to: null, ...event, ...rest };
  const { container } = render(<ActivityList rows={[row]} maxRows={1} hrefOf={() => ''} />);
  return [...container.querySelectorAll('li > span')].map((cell) => cell.textContent);
}

test('an action and its outcome are shown in words', () => {
  const cells = cellsOf({ kind: 'action', action: 'streamDelete', outcome: 'notVerified' }, { subject: 'APP/S' });
  expect(cells).toEqual(['Delete stream', 'APP/S', 'not verified']);
});

test('a time in which Conclave was not running is a row, under its date', () => {
  const [since, at] = [new Date(2020, 0, 1, 23, 50).getTime(), new Date(2020, 0, 2, 0, 10).getTime()];
  const blank = { id: '1', times: 1, subject: '', place: null, from: null, to: null };
  const row = { ...blank, kind: 'notRunning', since: localMs(since), at: localMs(at) } as const;
  const { container } = render(<ActivityList rows={[row]} maxRows={1} hrefOf={() => ''} />);
  expect([...container.querySelectorAll('li')].map((item) => item.textContent)).toEqual([
    '2020-01-02',
    '00:10:00Conclave was not running from 2020-01-01 23:50:00 to 00:10:00',
  ]);
});

test('a connection state is shown in words', () => {
  expect(cellsOf({ kind: 'link', state: 'stale' })).toEqual(['Conclave’s connection', '', 'out of date']);
});

test('a server name is never taken for a state', () => {
  const cells = cellsOf({ kind: 'metaElection' }, { from: 'stale', to: 'failed' });
  expect(cells).toEqual(['Meta leader elected', '', 'stale → failed']);
});

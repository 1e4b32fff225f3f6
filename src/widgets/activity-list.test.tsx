// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import { afterEach, beforeAll, expect, test } from 'vitest';
import type { ActivityEvent, ActivityRow } from '../domain/actions/audit/activity';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '../domain/base/ids';
import { localMs } from '../domain/base/time';
import { loadEnglishMessages } from '../testing/messages';
import { ActivityList } from './activity-list';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));

/** The texts of a row after its time. */
function cellsOf(event: ActivityEvent, rest: Partial<Pick<ActivityRow, 'subject' | 'from' | 'to'>> = {}) {
  const at = localMs(0);
  const row = { id: '1', at, since: at, times: 1, subject: '', place: null, from: null, to: null, ...event, ...rest };
  const { container } = render(<ActivityList rows={[row]} maxRows={1} hrefOf={() => ''} />);
  return [...container.querySelectorAll('li > span')].map((cell) => cell.textContent);
}

test('an action and its outcome are shown in words', () => {
  const command = { kind: 'streamDelete', stream } as const;
  const cells = cellsOf({ kind: 'action', command, outcome: 'notVerified' }, { subject: 'APP/S' });
  expect(cells).toEqual(['Delete stream', 'APP/S', 'not verified']);
});

test('a consumer resume does not read as a pause', () => {
  const command = { kind: 'consumerPause', consumer: consumerKey(stream, consumerName('C')), until: null } as const;
  expect(cellsOf({ kind: 'action', command, outcome: 'verified' })).toEqual(['Resume consumer', '', 'verified']);
});

test('a connection state is shown in words', () => {
  expect(cellsOf({ kind: 'link', state: 'stale' })).toEqual(['Conclave’s connection', '', 'out of date']);
});

test('a server name is never taken for a state', () => {
  const cells = cellsOf({ kind: 'metaElection' }, { from: 'stale', to: 'failed' });
  expect(cells).toEqual(['Meta leader elected', '', 'stale → failed']);
});

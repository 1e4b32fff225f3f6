import { beforeAll, expect, test } from 'vitest';
import type { ActivityEvent, ActivityFacts, ActivityRow } from '#domain/actions/audit/activity.ts';
import { localMs } from '#domain/base/time.ts';
import { englishTranslator } from '#testing/messages.ts';
import type { Translate } from '#ui/translate.ts';
import { deletionText, detailTexts, eventText, searchableText } from './activity-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const at = localMs(new Date(2020, 0, 2, 0, 10).getTime());
const rowOf = (event: ActivityEvent, rest: Partial<ActivityFacts> = {}): ActivityRow => ({
  ...{ id: '1', at, since: at, times: 1, subject: '', place: null, from: null, to: null },
  ...event,
  ...rest,
});
const textsOf = (row: ActivityRow) => [eventText(t, row), ...detailTexts(t, row)];
const imported = { account: '$SYS', name: null, user: null, isUserWithheld: false, address: null, language: null };

test('an action’s outcome and a connection’s state are shown in words', () => {
  expect(textsOf(rowOf({ kind: 'action', action: 'streamDelete', outcome: 'notVerified' }))).toEqual([
    'Delete stream',
    'not verified',
  ]);
  expect(textsOf(rowOf({ kind: 'link', state: 'stale' }))).toEqual(['Conclave’s connection', 'out of date']);
});

test('a server name is never taken for a state', () => {
  expect(detailTexts(t, rowOf({ kind: 'metaElection' }, { from: 'stale', to: 'failed' }))).toEqual(['stale → failed']);
});

test('a time in which Conclave was not running has its date if it began on another day', () => {
  expect(detailTexts(t, rowOf({ kind: 'notRunning' }, { since: localMs(at - 1_200_000) }))).toEqual([
    'Not running from 2020-01-01 23:50:00 to 00:10:00',
  ]);
});

test('a change that could not be compared is not called the same configuration', () => {
  expect(detailTexts(t, rowOf({ kind: 'streamChanged' }))).toEqual(['what changed, if anything, is unknown']);
  expect(detailTexts(t, rowOf({ kind: 'streamChanged' }, { changes: [] }))).toEqual(['same configuration as before']);
});

test('a deletion through an import names the account, which is all that servers report', () => {
  expect(deletionText(t, rowOf({ kind: 'streamDeleted' }, { client: imported }), at)).toBe(
    'Deleted at 00:10:00 by a user of $SYS.',
  );
});

test('the filter finds an entry by its event, client and changed fields', () => {
  const facts = { client: { ...imported, address: '10.0.0.7' }, changes: [{ field: 'max_age', from: null, to: '1h' }] };
  expect(searchableText(t)(rowOf({ kind: 'streamChanged' }, facts))).toMatch(/Stream changed.*10\.0\.0\.7.*max_age/);
});

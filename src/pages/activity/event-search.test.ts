import * as v from 'valibot';
import { expect, it } from 'vitest';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import { at } from '#testing/builders.ts';
import { eventSearch, selectEvents } from './event-search.ts';

const facts = { at: at(0), since: at(0), times: 1, subject: '', place: null, from: null, to: null };

it('shows the gaps of the timeline in the history of one stream', () => {
  const rows: ActivityRow[] = [
    { ...facts, id: '1', kind: 'notRunning' },
    { ...facts, id: '2', kind: 'link', state: 'reconnecting' },
    { ...facts, id: '3', kind: 'loginRefused' },
  ];
  const selected = selectEvents(rows, v.parse(eventSearch, { account: 'APP', stream: 'S' }));
  expect(selected.map(({ kind }) => kind)).toEqual(['link', 'notRunning']);
});

it('counts the meta group’s elections as elections', () => {
  const rows: ActivityRow[] = [
    { ...facts, id: '1', kind: 'metaElection' },
    { ...facts, id: '2', kind: 'restart' },
  ];
  expect(selectEvents(rows, v.parse(eventSearch, { kind: 'elections' }))).toEqual([rows[0]]);
});

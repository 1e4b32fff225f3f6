import { expect, it } from 'vitest';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { conclaveClientName } from '#domain/cluster/model/client-list.ts';
import { replicaRemovals } from './replica-removals.ts';

const updated = (to: string, client: object) => ({
  kind: 'streamChanged',
  client,
  changes: [{ field: 'num_replicas', to }],
});
const app = { name: 'faststream', address: '192.0.2.1' };
const shrunk = { kind: 'streamMoved', from: 'n1, n2', to: null };
const scaled = { command: { kind: 'streamScale', stream: 'S' }, at: 0, end: null };

it.each<[string, object[], object[], (string | null)[]]>([
  ['an application’s update', [updated('1', app), shrunk], [], ['faststream']],
  ['the same soon after an edit with Conclave', [updated('1', app)], [scaled], ['faststream']],
  ['a change that only the polls showed', [shrunk], [], [null]],
  ['Conclave’s own, seen in the polls', [shrunk], [scaled], []],
  ['Conclave’s own, through an import', [updated('1', { address: null }), shrunk], [scaled], []],
  ['that of another Conclave', [updated('1', { ...app, name: conclaveClientName }), shrunk], [], []],
  ['one that was undone', [updated('1', app), shrunk, updated('3', app)], [], []],
  ['one of an earlier stream', [shrunk, { kind: 'streamCreated' }], [], []],
  ['a move', [{ kind: 'streamMoved', from: 'n1', to: 'n2' }], [], []],
])('%s', (_, rows, entries, clients) => {
  const place = { kind: 'stream', stream: 'S' };
  const activity = new Map(rows.map((row, at) => [String(at), { ...row, place, at } as ActivityRow]));
  const audit = new Map(entries.map((entry, id) => [String(id), entry as AuditEntry]));
  expect([...replicaRemovals(activity, audit).values()].map(({ client }) => client)).toEqual(clients);
});

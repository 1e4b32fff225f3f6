import { expect, test } from 'vitest';
import { roles, type Rights } from '#domain/session/access/roles.ts';
import { concealFrom } from './conceal.ts';

const detail = 'TypeError: at /srv/conclave/main.js';

test('an internal error goes to no page, except as the response to an administrator', () => {
  const failed = { type: 'res', id: 1, ok: false, error: { code: 'bug', detail } } as const;
  const told = roles.filter((role) => JSON.stringify(concealFrom({ name: 'ann', role }, failed)).includes(detail));
  expect(told).toEqual(['administrator']);
  expect(concealFrom({ name: 'ann', role: 'administrator' }, { type: 'fault', what: detail })).toBeNull();
});

test('the audit log names a key only to those who may read keys', () => {
  const rows = [{ handle: 1, row: { command: { kind: 'keyDelete', stream: 'KV_b', item: 'salary.ann' } } }];
  const patch = {
    type: 'patch',
    watch: 1,
    topic: 'audit',
    epoch: 1,
    seq: 1,
    count: 1,
    rows,
    gone: [],
    last: true,
  } as const;
  const isTold = (rights: Rights) => JSON.stringify(concealFrom({ name: 'bob', ...rights }, patch)).includes('salary');
  expect(roles.filter((role) => isTold({ role }))).toEqual(['operator', 'administrator']);
  expect(isTold({ role: 'operator', scopes: ['read', 'publish'] })).toBe(false);
});

test.each([
  [
    'the filter of a purge',
    'audit',
    {
      command: { kind: 'streamPurge', stream: 'S', filter: 'ev.patient-3' },
      request: { subject: '$JS.API.STREAM.PURGE.S', body: '{"filter":"ev.patient-3"}' },
      end: null,
    },
  ],
  [
    'the subject of a deleted message',
    'audit',
    {
      command: { kind: 'messageDelete', stream: 'S', sequence: 7 },
      before: { leader: 'n1', members: [], asked: '1\n2\nev.patient-3' },
      end: { after: { leader: 'n1', members: [], asked: '1\n2\nev.patient-3' } },
    },
  ],
  ['the reason for terminating a message', 'activity', { kind: 'messageTerminated', from: 'patient-3 is unknown' }],
] as const)('%s is shown only to those who may read messages', (_what, topic, row) => {
  const rows = [{ handle: 1, row }];
  const patch = { type: 'patch', watch: 1, topic, epoch: 1, seq: 1, count: 1, rows, gone: [], last: true } as const;
  const isTold = (rights: Rights) => JSON.stringify(concealFrom({ name: 'bob', ...rights }, patch)).includes('patient');
  expect(roles.filter((role) => isTold({ role }))).toEqual(['operator', 'administrator']);
  expect(isTold({ role: 'operator', scopes: ['read', 'stream-delete'] })).toBe(false);
});

test('the filter of a reader of keys is shown only to those who may read keys', () => {
  const row = (durable: boolean, key: string) => ({
    handle: 1,
    row: { config: { durable, filterSubjects: [`$KV.b.${key}`] } },
  });
  const rows = [row(false, 'salary.ann'), row(false, '>'), row(true, 'orders.>')];
  const patch = {
    type: 'patch',
    watch: 1,
    topic: 'consumers',
    epoch: 1,
    seq: 1,
    count: 3,
    rows,
    gone: [],
    last: true,
  } as const;
  expect(concealFrom({ name: 'bob', role: 'viewer' }, patch)).toMatchObject({ rows: rows.with(0, row(false, '•••')) });
  expect(concealFrom({ name: 'bob', role: 'operator' }, patch)).toBe(patch);
});

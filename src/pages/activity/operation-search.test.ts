import * as v from 'valibot';
import { expect, it } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { eventSearch } from './event-search.ts';
import { selectOperations } from './operation-search.ts';

const entries = [
  { kind: 'rollup', stream: '\nAPP\nS' },
  { kind: 'ack', consumer: '\nAPP\nS\nC' },
  { kind: 'backup', stream: '\nOTHER\nS' },
  { kind: 'serverUnmute', name: 'n1' },
  { kind: 'streamDelete', stream: '\nAPP\nS' },
].map((command) => ({ command }) as AuditEntry);

it.each([
  [{ account: 'APP', stream: 'S' }, ['rollup', 'ack']],
  [{ account: 'APP', stream: 'S', consumer: 'C' }, ['ack']],
  [{ account: 'OTHER' }, ['backup']],
  [{ server: 'n1' }, ['serverUnmute']],
  [{ kind: 'elections' }, []],
])('the activity of %j includes %j', (search, kinds) => {
  expect(selectOperations(entries, v.parse(eventSearch, search)).map(({ command }) => command.kind)).toEqual(kinds);
});

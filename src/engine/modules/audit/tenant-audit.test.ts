import { expect, it } from 'vitest';
import type { Actor, AuditEntry } from '#domain/actions/audit/entry.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { at } from '#testing/builders.ts';
import { tenantAudit } from './tenant-audit.ts';

const acme = accountId('ACME');
const service = { user: 'conclave', account: 'SYS' };

it.each<[string, Actor, string | undefined]>([
  ['one of its own people', { ...service, person: 'ann', tenant: acme }, 'ann'],
  ['one of the provider’s', { ...service, person: 'bob' }, undefined],
  ['one of another account', { ...service, person: 'eve', tenant: accountId('OTHER') }, undefined],
])('a tenant’s audit log names only its own people: %s', (_, actor, person) => {
  const command = { kind: 'streamDelete', stream: streamKey(domainName(''), acme, streamName('S')) } as const;
  const before = { leader: null, members: [] };
  const entry: AuditEntry = { id: '1', at: at(0), actor, command, request: null, before, end: null };
  expect(tenantAudit(new Map([['1', entry]]), acme).get('1')?.actor).toEqual({ person, user: null, account: null });
});

it.each([
  ['keyDelete', 'ACME', 1],
  ['backup', 'ACME', 1],
  ['keyDelete', 'OTHER', 0],
  ['expectedDrop', 'ACME', 0],
] as const)('of %s in %s, a tenant of ACME sees %i entry', (kind, account, count) => {
  const command = { kind, stream: streamKey(domainName(''), accountId(account), streamName('S')) };
  const before = { leader: null, members: [] };
  const entry: AuditEntry = { id: '1', at: at(0), actor: service, command, request: null, before, end: null };
  expect(tenantAudit(new Map([['1', entry]]), acme).size).toBe(count);
});

import { expect, it } from 'vitest';
import { connzReply } from './connz.ts';

it('a connection without an account belongs to the default account', () => {
  const server = { name: 'n1', id: 'N1', ver: '2.15.3', time: '2026-01-01T00:00:00Z' };
  const connection = { cid: 7, kind: 'Client', start: '2026-01-01T00:00:00Z' };
  const connections = [connection, { ...connection, account: 'APP' }];
  expect(connzReply.decode({ server, data: { total: 2, connections } })).toMatchObject({
    ok: true,
    value: { connections: [{ account: '$G' }, { account: 'APP' }] },
  });
});

const decoded = (ver: string, fields: object) => {
  const server = { name: 'n1', id: 'N1', ver, time: '2026-01-01T00:00:00Z' };
  const connections = [{ cid: 7, start: '2026-01-01T00:00:00Z', ...fields }];
  const reply = connzReply.decode({ server, data: { total: 1, connections } });
  return reply.ok ? reply.value.connections[0] : null;
};

it('a connection that was refused, or closed before it signed in, belongs to no account', () => {
  expect(decoded('2.15.3', { reason: 'Authentication Failure', lang: 'go' })).toMatchObject({ account: null });
  expect(decoded('2.15.3', { reason: 'Read Error' })).toMatchObject({ account: null });
  expect(decoded('2.15.3', { reason: 'Read Error', lang: 'go' })).toMatchObject({ account: '$G' });
});

it.each([
  ['2.9.10', undefined, 'might-be-a-token', false],
  ['2.9.10', 'APP', 'app', true],
  ['2.10.27', 'APP', 'might-be-a-token', false],
  ['2.10.27', 'APP', `U${'A'.repeat(55)}`, true],
  ['2.10.28', undefined, 'app', true],
  ['2.11.0-RC.1', 'APP', 'might-be-a-token', false],
  ['2.11.1', 'APP', 'might-be-a-token', false],
  ['2.11.2', undefined, 'app', true],
  ['unknown', 'APP', 'might-be-a-token', false],
  ['2.15.3', 'APP', 'eyJhbGci.eyJzdWIi.signature', false],
  ['2.15.4', 'APP', `SUPQ2${'A'.repeat(56)}`, false],
  ['2.15.3', 'APP', `SU${'A'.repeat(56)}`, false],
])('from %s, in account %s, the user %s is kept: %s', (version, account, user, isKept) => {
  const connection = decoded(version, { account, authorized_user: user, jwt: 'a-bearer-jwt' });
  expect(connection).toMatchObject({ user: isKept ? user : null, isUserWithheld: !isKept });
  expect(JSON.stringify(connection)).not.toContain('a-bearer-jwt');
});

import { expect, it } from 'vitest';
import { connzReply } from './connz';

it('a connection without an account belongs to the default account', () => {
  const server = { name: 'n1', id: 'N1', ver: '2.15.3', time: '2026-01-01T00:00:00Z' };
  const connection = { cid: 7, kind: 'Client', start: '2026-01-01T00:00:00Z' };
  const connections = [connection, { ...connection, account: 'APP' }];
  expect(connzReply.decode({ server, data: { total: 2, connections } })).toMatchObject({
    ok: true,
    value: { connections: [{ account: '$G' }, { account: 'APP' }] },
  });
});

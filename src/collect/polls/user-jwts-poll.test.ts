import { expect, it } from 'vitest';
import { serverId, serverName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { err, ok } from '#lib/result.ts';
import type { ScreenPollDeps } from './screen-poll.ts';
import { UserJwtsPoll } from './user-jwts-poll.ts';

const day = 86_400;
const jwtOf = (name: string, exp?: number) => `eyJh.${btoa(JSON.stringify({ name, iat: 1, exp }))}.signature`;

/** One server with a connection for each JWT. Conclave's own is the first. */
function setUp(jwts: (string | undefined)[]) {
  const state = { isUp: true, sent: [] as { offset: number; limit: number }[] };
  const server = { name: serverName('n1'), id: serverId('N1'), presence: { kind: 'answering' } } as ServerModel;
  const request = (_subject: string, body: string) => {
    const { offset, limit } = JSON.parse(body) as { offset: number; limit: number };
    state.sent.push({ offset, limit });
    const connections = jwts.map((jwt, cid) => ({ cid, account: 'APP', jwt })).slice(offset, offset + limit);
    const reply = {
      server: { name: 'n1', id: 'N1', ver: '2.15.1', seq: 1, time: '2026-01-01T00:00:00Z' },
      data: { total: jwts.length, connections },
    };
    const payload = new TextEncoder().encode(JSON.stringify(reply));
    return Promise.resolve(state.isUp ? ok({ payload }) : err({ code: 'timeout' }));
  };
  const poll = new UserJwtsPoll({
    transport: { request, server: { id: server.id, clientId: 0 } },
    model: () => ({ servers: new Map([[server.name, server]]) }),
    rights: () => ({ role: 'system', permissions: null }),
  } as unknown as ScreenPollDeps);
  return { state, read: (withoutOwn = false) => poll.poll({ shortLived: 2 * day * 1000, withoutOwn }) };
}

it('reads 200 connections in each poll, and keeps what it has found until it has read them all again', async () => {
  const jwts = [...Array.from({ length: 449 }, () => jwtOf('many')), jwtOf('last', 30 * day)];
  const { state, read } = setUp(jwts);
  const hasLast = async () => (await read())?.some(({ user }) => user === 'last');
  expect([await hasLast(), await hasLast(), await hasLast()]).toEqual([false, false, true]);
  jwts.pop();
  expect([await hasLast(), await hasLast(), await hasLast()]).toEqual([true, true, false]);
  expect(state.sent).toEqual([0, 200, 400, 0, 200, 400].map((offset) => ({ offset, limit: 200 })));
});

it('keeps only the name and the earliest expiry of each user, and none of a short-lived JWT', async () => {
  const jwts = [
    jwtOf('own', 9 * day),
    jwtOf('ada', 40 * day),
    jwtOf('ada', 30 * day),
    jwtOf('bob', day),
    'x',
    undefined,
  ];
  expect(await setUp(jwts).read(true)).toEqual([
    { account: 'APP', user: 'ada', expires: 30 * day * 1000 },
    { account: 'APP', user: 'bob', expires: Infinity },
  ]);
});

it('has no result, rather than no users, if no server responds', async () => {
  const { state, read } = setUp([jwtOf('ada', 30 * day)]);
  state.isUp = false;
  expect(await read()).toBeNull();
});

import { expect, it } from 'vitest';
import { ok } from '#lib/result.ts';
import type { GatherOptions, Reply } from '#transport/transport.ts';
import { requestOwnUser } from './own-user.ts';

const wordOf = (id: string, deny: readonly string[]): Reply => {
  const server = {
    name: id,
    id,
    host: 'h',
    ver: '2.15.1',
    jetstream: true,
    flags: 0,
    seq: 1,
    time: '2026-01-01T00:00:00Z',
  };
  const data = { user: 'app', account: 'APP', permissions: { publish: { deny } } };
  const payload = new TextEncoder().encode(JSON.stringify({ server, data }));
  return { subject: 'x', payload, receivedAt: 0 as never };
};

/** Takes the replies to each request. The last ones are repeated. */
function ask(...attempts: (readonly Reply[])[]) {
  const gather = (_: unknown, __: unknown, { expect: isLast }: GatherOptions) => {
    const replies = attempts.length > 1 ? attempts.shift()! : attempts[0]!;
    const end = replies.findIndex((reply) => typeof isLast === 'function' && isLast(reply));
    const times = { complete: end >= 0, interrupted: false, startedAt: 0 as never, endedAt: 0 as never };
    return Promise.resolve(ok({ replies: replies.slice(0, end < 0 ? undefined : end + 1), damaged: [], ...times }));
  };
  const server = { url: 'ws://h', name: 'HUB', id: 'HUB', version: '2.15.1' };
  return requestOwnUser({ gather, server }, new AbortController().signal);
}

it("permissions reported by a leaf node are not mistaken for the user's own", async () => {
  const leaf = wordOf('LEAF', ['$JS.API.>']);
  const rights = { publish: { deny: ['secret'] } };
  expect(await ask([leaf, wordOf('HUB', ['secret'])])).toMatchObject({
    ok: true,
    value: { user: { permissions: rights } },
  });
  expect(await ask([leaf])).toMatchObject({
    ok: true,
    value: { user: { user: 'app', account: 'APP', permissions: null } },
  });
});

it('asks again if only another server has responded in time', async () => {
  expect(await ask([wordOf('PEER', [])], [wordOf('PEER', []), wordOf('HUB', ['secret'])])).toMatchObject({
    value: { user: { permissions: { publish: { deny: ['secret'] } } } },
  });
});

it('keeps asking while another server wins the only reply, as on a busy 2.10 cluster', async () => {
  const lost = Array.from({ length: 10 }, () => [wordOf('PEER', [])]);
  expect(await ask(...lost, [wordOf('HUB', ['secret'])])).toMatchObject({
    value: { user: { permissions: { publish: { deny: ['secret'] } } } },
  });
});

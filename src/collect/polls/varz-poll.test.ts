import { describe, expect, it, vi } from 'vitest';
import { err, ok } from '#lib/result.ts';
import type { ScreenPollDeps } from './screen-poll.ts';
import { varzPoll } from './varz-poll.ts';

const time = '2026-01-01T00:00:00Z';

function replyOf(id: string, data: object = {}) {
  const reply = { server: { name: 'n1', id, ver: '2.15.1', time }, data: { start: time, max_payload: 1024, ...data } };
  return { payload: new TextEncoder().encode(JSON.stringify(reply)) };
}

function polling(result: unknown) {
  const gather = vi.fn(() => Promise.resolve(result));
  const deps = { transport: { gather }, model: () => ({ servers: new Map() }), rights: () => ({ permissions: null }) };
  return { gather, poll: varzPoll(deps as unknown as ScreenPollDeps) };
}

describe('the VARZ poll', () => {
  it('keeps two replies of one name, and skips an unreadable one', async () => {
    const { poll } = polling(ok({ replies: [replyOf('A'), replyOf('B'), replyOf('C', { start: 7 })] }));
    expect((await poll())?.map(({ server }) => server.id)).toEqual(['A', 'B']);
  });

  it('reads the certificates and the settings that should agree', async () => {
    const jetstream = { config: { sync_interval: 120e9, sync_always: true }, limits: { max_ack_pending: 5 } };
    const data = { tls_cert_not_after: time, leaf: { tls_cert_not_after: time }, cluster: {}, jetstream };
    const [reply] = (await polling(ok({ replies: [replyOf('A', data)] })).poll()) ?? [];
    expect(reply?.certificates.map(({ block }) => block)).toEqual(['tls', 'leafnodes']);
    expect(Object.fromEntries(reply?.settings ?? [])).toMatchObject({
      sync_interval: 'always',
      'limits.max_ack_pending': '5',
    });
  });

  it('reads the operators that expire', async () => {
    const claims = [{ name: 'FOREVER' }, { name: 'OP', exp: 1_800_000_000 }, { sub: 'OKEY', exp: 1 }];
    const [reply] = (await polling(ok({ replies: [replyOf('A', { trusted_operators_claim: claims })] })).poll()) ?? [];
    expect(reply?.expiringOperators).toEqual([
      { name: 'OP', expires: 1_800_000_000_000 },
      { name: 'OKEY', expires: 1000 },
    ]);
  });

  it.each([
    ['denied', 1],
    ['timeout', 2],
  ])('after the error %s is sent %i times in two polls', async (code, times) => {
    const { gather, poll } = polling(err({ code }));
    expect([await poll(), await poll()]).toEqual([null, null]);
    expect(gather).toHaveBeenCalledTimes(times);
  });
});

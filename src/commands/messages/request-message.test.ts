import { expect, it } from 'vitest';
import { accountId, domainName, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { err } from '#lib/result.ts';
import { replyOf } from '#testing/command-session.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from './message.ts';

interface Site {
  readonly prefix?: readonly string[];
  readonly bytes?: number;
  readonly isDown?: true;
}

/** A stream in the domain `edge`, of which no read of the first message is answered. */
function serve({ prefix = ['$JS', 'edge', 'API'], bytes = 850_000, isDown }: Site) {
  const reads: string[] = [];
  const ask = (_account: unknown, { subject, body }: { subject: readonly string[]; body: string }) => {
    if (subject.includes('GET')) reads.push(body);
    if ((isDown && reads.length > 0) || body === '{"seq":1}') return Promise.resolve(err({ code: 'timeout' }));
    const message = { seq: 2, subject: 'a', time: '2026-01-02T03:04:05Z' };
    const info = { config: {}, state: { messages: 2, bytes, first_seq: 1, last_seq: 2 } };
    return Promise.resolve(replyOf(subject.includes('GET') ? { message } : info));
  };
  const deps = {
    transport: {},
    clock: { now: () => localMs(0) },
    model: () => null,
    apiPrefix: () => prefix,
    senders: { ask, reaching: () => ({ link: { maxPayload: 1024 * 1024 } }) },
  } as unknown as PipelineDeps;
  const place = { domain: domainName('edge'), account: accountId('A'), name: streamName('S') };
  return { reads, read: (seq: number) => getMessage(deps, place, { seq }) };
}

it('does not repeat a read that has closed the link to another domain, and still reads other messages', async () => {
  const { reads, read } = serve({});
  const named = err({ kind: 'tooLargeForLeaf' });
  expect([await read(1), await read(1), await read(2)]).toMatchObject([named, named, { value: { seq: 2 } }]);
  expect(reads).toEqual(['{"seq":1}', '{"seq":2}']);
});

it.each<[string, Site]>([
  ['in the own domain', { prefix: ['$JS', 'API'] }],
  ['of a stream without a large message', { bytes: 700_000 }],
  ['of a domain that has stopped responding', { isDown: true }],
])('repeats an unanswered read %s', async (_, site) => {
  const { reads, read } = serve(site);
  expect([await read(1), await read(1)]).toEqual([err({ kind: 'silent' }), err({ kind: 'silent' })]);
  expect(reads).toHaveLength(2);
});

import { headers } from 'nats.ws';
import { expect, it } from 'vitest';
import { ok } from '#lib/result.ts';
import { FakeLink, FakeLinkClock } from '#testing/fakes/fake-link.ts';
import { ConsumerReader, type ReadContext } from './consumer-reader.ts';

/** The first pull of a new consumer, whose requests get these statuses in turn. */
async function firstPull(statusOf: (pull: number) => number) {
  const [clock, link] = [new FakeLinkClock(), new FakeLink()];
  let pulls = 0;
  let deliver = (_error: null, _message: object): unknown => null;
  const none = new Uint8Array();
  const raw = { _msg: { subject: none, hdr: -1 }, _rdata: none, data: none };
  const native = {
    subscribe: (_: string, { callback }: { callback: typeof deliver }) => {
      deliver = callback;
      return { isClosed: () => true };
    },
    publish: () => deliver(null, { ...raw, headers: headers(statusOf((pulls += 1)), 'status') }),
    isClosed: () => false,
  };
  Object.defineProperty(link, 'native', { value: native });
  const senders = {
    over: () => null,
    sendChange: () => Promise.resolve(ok({ payload: new TextEncoder().encode('{"config":{}}') })),
    reaching: () => ({ state: 'live', link, inbox: () => '_INBOX.one' }),
  };
  const deps = { clock, senders, apiPrefix: () => ['$JS', 'API'] };
  const context = { deps, place: { name: 'S' }, signal: new AbortController().signal } as unknown as ReadContext;
  const reader = await ConsumerReader.create(context, 1, {});
  if (!reader.ok) expect.unreachable();
  const read = reader.value.next(10);
  for (let turn = 0; turn < 50; turn += 1) await clock.pass(20);
  return { read: await read, pulls };
}

it('asks again until a new consumer can be reached, but not for ever', async () => {
  expect(await firstPull((pull) => (pull < 3 ? 503 : 404))).toEqual({ read: ok([]), pulls: 3 });
  expect(await firstPull(() => 503)).toMatchObject({ read: { error: { kind: 'silent' } }, pulls: 26 });
});

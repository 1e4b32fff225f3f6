import * as nats from 'nats.ws';
import { afterEach, expect, it, vi } from 'vitest';
import { ok } from '#lib/result.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { natsDial } from './nats-dial.ts';
import type { Wire } from './wire.ts';

afterEach(() => vi.useRealTimers());

it('leaves no timer behind, and dials no second time, when a server never responds', async () => {
  vi.useFakeTimers();
  const open = vi.fn(() => ({ addEventListener: () => undefined, close: () => undefined }));
  const wire: Wire = { checkUrl: ok, prepare: (_url, credentials) => ok({ credentials, open }) };
  const clock = {
    ...fakeClock(),
    after: (ms: number, run: () => void) => clearTimeout.bind(null, setTimeout(run, ms)),
  };
  const dial = natsDial({ nats, wire, credentials: { kind: 'anonymous' }, clock, inboxPrefix: null });
  const dialled = dial('ws://127.0.0.1:1', { timeoutMs: 2000, signal: new AbortController().signal });
  await vi.advanceTimersByTimeAsync(120_000);
  expect(await dialled).toMatchObject({ ok: false });
  expect([open.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});

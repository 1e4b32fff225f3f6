import { expect, it, vi } from 'vitest';
import { defaultAccount as account } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { err } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import { RememberedAccounts } from './remembered-accounts.ts';

const entry = { account, inboxPrefix: null };
const anonymous = { ...entry, urls: [], credentials: { kind: 'anonymous' } } as const;
const transport = {} as Transport;

function session(stored: unknown) {
  const state = { stored, now: 0, isCertain: true, own: null as Transport | null };
  const dial = vi.fn(() => Promise.resolve(true));
  const onError = vi.fn();
  const write = vi.fn((_kind: unknown, value: unknown) => Promise.resolve(void (state.stored = value)));
  const remembered = new RememberedAccounts({
    clock: { now: () => localMs(state.now), after: () => () => undefined, random: () => 0 },
    documents: () => (state.isCertain ? { read: () => Promise.resolve(state.stored), write } : null),
    onError,
    connections: () =>
      Promise.resolve({
        own: () => state.own,
        connect: async (_signIn, _signal, accepts) => {
          if ((await dial()) && (await accepts?.(transport))) state.own = transport;
          return err({ code: 'aborted' });
        },
      }),
  });
  return { state, dial, write, onError, remembered };
}

it('stores a connection without credentials, and forgets it for one with credentials', async () => {
  const { state, remembered } = session('not a list');
  await remembered.signedIn(account, anonymous);
  expect(state.stored).toEqual([entry]);
  await remembered.signedIn(account, { ...anonymous, credentials: { kind: 'token', token: 'secret' } });
  expect(state.stored).toEqual([]);
});

it('tries again with growing pauses until it is connected', async () => {
  const { state, dial, remembered } = session([entry]);
  const times: number[] = [];
  dial.mockImplementation(() => Promise.resolve(times.push(state.now) === 3));
  for (; state.now < 60_000; state.now += 1000) await remembered.restore();
  expect(times).toEqual([0, 2000, 6000]);
  expect(state.own).toBe(transport);
});

it('gives way to a disconnect during its dial', async () => {
  const { state, dial, remembered } = session([entry]);
  dial.mockImplementation(() => remembered.forget(account).then(() => true));
  await remembered.restore();
  expect(state).toMatchObject({ own: null, stored: [] });
});

it('gives way to a user that signs in during its dial', async () => {
  const { state, dial, remembered } = session([entry]);
  dial.mockImplementation(() => {
    state.own = {} as Transport;
    return Promise.resolve(true);
  });
  await remembered.restore();
  expect(state.own).not.toBe(transport);
});

it('stores a disconnect once the cluster is recognised and the write succeeds', async () => {
  const { state, dial, write, onError, remembered } = session([entry]);
  state.isCertain = false;
  await remembered.forget(account);
  state.isCertain = true;
  write.mockRejectedValueOnce(new Error('disk full'));
  for (; state.now <= 2000; state.now += 1000) await remembered.restore();
  expect(onError).toHaveBeenCalledOnce();
  expect(state.stored).toEqual([]);
  expect(dial).not.toHaveBeenCalled();
});

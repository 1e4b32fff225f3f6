// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { preferences } from '#lib/storage.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { WallSignIn } from './wall-sign-in.ts';

const storageKey = 'conclave.wall.test';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  preferences.remove(storageKey);
});

/** Starts a wall whose engine is signed in as an observer. Resolves with the wall's state. */
async function start(isRoleAssumed: boolean) {
  const status = { link: 'live', identity: { role: 'observer', isRoleAssumed } };
  const client = {
    state: createStore(() => ({ health: 'answering', status })),
    request: () => Promise.resolve({ ok: true, value: { keyName: 'key', iv: [1], data: [2] } }),
  };
  const signIn = new WallSignIn(client as unknown as EngineClient, 'test');
  signIn.start();
  await vi.advanceTimersByTimeAsync(0);
  return signIn.state.getState();
}

it('refuses a user who is only assumed to be an observer', async () => {
  expect(await start(true)).toEqual({ phase: 'asking', refused: 'unknown' });
  expect(preferences.get(storageKey)).toBeNull();
});

it('keeps a stored observer when the servers do not name the system account at a later start', async () => {
  await start(false);
  expect(await start(true)).toMatchObject({ phase: 'kept', isStored: true });
  expect(preferences.get(storageKey)).not.toBeNull();
});

it('stays signed out when it is asked to while its sign-in is being completed', async () => {
  await start(false);
  const state = createStore<object>(() => ({ health: 'answering', status: null }));
  const live = () => ({ status: { link: 'live', identity: { role: 'observer' } } });
  const respond = new Map<string, (result: object) => void>();
  const request = (operation: string) => new Promise((resolve) => respond.set(operation, resolve));
  const client = { state, request, resume: () => request('resume') };
  const signIn = new WallSignIn(client as unknown as EngineClient, 'test');
  signIn.start();
  state.setState(live());
  void signIn.forget();
  respond.get('resume')?.({ ok: true });
  await vi.advanceTimersByTimeAsync(0);
  // The engine has not disconnected yet.
  state.setState(live());
  expect(signIn.state.getState().phase).toBe('asking');
  expect([...respond.keys()]).toEqual(['resume', 'disconnect']);
});

// @vitest-environment jsdom
import { afterEach, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { SealedCredentials } from '#contract/features/sign-in.ts';
import { unseal } from '#engine/sign-in/seal.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { WallSignIn } from '#state/sign-in/wall-sign-in.ts';
import { memoryKeyStore } from './fakes/memory-key-store.ts';
import database from './second-release/indexed-db.json';
import stored from './second-release/local-storage.json';

afterEach(() => localStorage.clear());

it('a wall of the second release signs in again with its sealed login', async () => {
  localStorage.setItem('conclave.wall.', stored['conclave.wall.']);
  const keys = memoryKeyStore();
  for (const { key, value } of database.tables.keys)
    await keys.save(key, await crypto.subtle.importKey('jwk', value.$key, 'AES-GCM', false, ['decrypt']));
  const resume = vi.fn((_sealed: SealedCredentials) => new Promise(() => undefined));
  const client = { state: createStore(() => ({ health: 'answering' })), resume };
  new WallSignIn(client as unknown as EngineClient, '').start();
  expect(await unseal(keys, resume.mock.calls[0]![0])).toMatchObject({
    urls: JSON.parse(stored['conclave.urls']) as unknown,
    credentials: { kind: 'password', user: 'wall' },
  });
});

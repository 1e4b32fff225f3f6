import { expect, it } from 'vitest';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import { memoryKeyStore } from '#testing/fakes/memory-key-store.ts';
import { seal, unseal } from './seal.ts';

it('credentials that are sealed twice at once can both be unsealed', async () => {
  const keys = memoryKeyStore();
  const request: ConnectRequest = {
    urls: [],
    credentials: { kind: 'anonymous' },
    inboxPrefix: null,
    accountPrefix: '',
  };
  const both = await Promise.all([seal(keys, 'page', request), seal(keys, 'page', request)]);
  for (const sealed of both) expect(await unseal(keys, sealed)).toEqual(request);
});

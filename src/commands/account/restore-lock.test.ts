import { afterEach, describe, expect, it, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '../../domain/base/ids';
import { isRestoring, whileRestoring } from './restore-lock';

const [big, other] = ['BIG', 'OTHER'].map((name) => streamKey(domainName(''), accountId('APP'), streamName(name)));
if (big === undefined || other === undefined) throw new Error('no streams');

const page = { closed: new AbortController().signal, service: null };

/** Stubs the browser that this page runs in. */
function browser(locks: object) {
  vi.stubGlobal('navigator', { locks });
}

afterEach(() => vi.unstubAllGlobals());

describe('a running restore', () => {
  it('is visible to this page and all other pages in the browser, whatever they know about the cluster', async () => {
    const held: { readonly name: string }[] = [];
    const query = () => Promise.resolve({ held });
    const request = (name: string, _: LockOptions, run: (lock: object) => Promise<unknown>) => {
      held.push({ name });
      return run({ name }).finally(() => held.pop());
    };
    browser({ query, request });
    const seen = await whileRestoring(big, async () => {
      vi.resetModules();
      const next = await import('./restore-lock');
      return [await isRestoring(big, page), await next.isRestoring(big, page), await next.isRestoring(other, page)];
    });
    expect(seen).toEqual([true, true, false]);
    expect(await isRestoring(big, page)).toBe(false);
  });

  it('is known for certain in the service, until the last of two for one stream has ended', async () => {
    vi.stubGlobal('navigator', {});
    const served = { ...page, service: { openDownload: () => expect.unreachable() } };
    const seen = await whileRestoring(big, async () => {
      await whileRestoring(big, () => Promise.resolve());
      return [await isRestoring(big, served), await isRestoring(other, served)];
    });
    expect(seen).toEqual([true, false]);
  });

  it('still runs if the browser denies locks, but other pages cannot detect it', async () => {
    const refuse = () => Promise.reject(new DOMException('storage is switched off', 'SecurityError'));
    browser({ query: refuse, request: refuse });
    expect(await whileRestoring(big, () => isRestoring(big, page))).toBe(true);
    expect(await isRestoring(big, page)).toBeNull();
  });
});

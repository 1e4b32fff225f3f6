import { afterEach, describe, expect, it, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '../../domain/base/ids';
import { isRestoring, whileRestoring } from './restore-lock';

const [big, other] = ['BIG', 'OTHER'].map((name) => streamKey(domainName(''), accountId('APP'), streamName(name)));
if (big === undefined || other === undefined) throw new Error('no streams');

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
      return [await isRestoring(big), await next.isRestoring(big), await next.isRestoring(other)];
    });
    expect(seen).toEqual([true, true, false]);
    expect(await isRestoring(big)).toBe(false);
  });

  it('still runs if the browser denies locks, but other pages cannot detect it', async () => {
    const refuse = () => Promise.reject(new DOMException('storage is switched off', 'SecurityError'));
    browser({ query: refuse, request: refuse });
    expect(await whileRestoring(big, () => isRestoring(big))).toBe(true);
    expect(await isRestoring(big)).toBeNull();
  });
});

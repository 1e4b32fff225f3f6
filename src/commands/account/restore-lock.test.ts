import { afterEach, describe, expect, it, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '../../domain/base/ids';
import { isRestoring, whileRestoring } from './restore-lock';

const [big, other] = ['BIG', 'OTHER'].map((name) => streamKey(domainName(''), accountId('APP'), streamName(name)));
if (big === undefined || other === undefined) throw new Error('no streams');

/** A browser, of which this is one page. */
function browser(locks: object) {
  vi.stubGlobal('navigator', { locks });
}

afterEach(() => vi.unstubAllGlobals());

describe('a restore that runs', () => {
  it('is known in this page, and in every other one of the browser, whatever that knows of the cluster', async () => {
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

  it('runs where the browser refuses locks, and then no other page can tell', async () => {
    const refuse = () => Promise.reject(new DOMException('storage is switched off', 'SecurityError'));
    browser({ query: refuse, request: refuse });
    expect(await whileRestoring(big, () => isRestoring(big))).toBe(true);
    expect(await isRestoring(big)).toBeNull();
  });
});

import { afterEach, describe, expect, it, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { isRestoring, whileRestoring } from './restore-lock.ts';

const [big, other] = ['BIG', 'OTHER'].map((name) => streamKey(domainName(''), accountId('APP'), streamName(name)));
if (big === undefined || other === undefined) throw new Error('no streams');

const session = { senders: {} };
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
    const seen = await whileRestoring(session, big, async () => {
      vi.resetModules();
      const next = await import('./restore-lock.ts');
      return [
        await isRestoring(session, big, page),
        await next.isRestoring(session, big, page),
        await next.isRestoring(session, other, page),
      ];
    });
    expect(seen).toEqual([true, true, false]);
    expect(await isRestoring(session, big, page)).toBe(false);
  });

  it('is known for certain in the service, until the last of two for one stream has ended', async () => {
    vi.stubGlobal('navigator', {});
    const served = { ...page, service: { person: 'ann', openDownload: () => expect.unreachable() } };
    const seen = await whileRestoring(session, big, async () => {
      await whileRestoring(session, big, () => Promise.resolve());
      return [await isRestoring(session, big, served), await isRestoring(session, other, served)];
    });
    expect(seen).toEqual([true, false]);
  });

  it('is seen by a query on behalf of another person, which has its own copy of the dependencies', async () => {
    vi.stubGlobal('navigator', {});
    const served = { ...page, service: { person: 'bob', openDownload: () => expect.unreachable() } };
    expect(await whileRestoring({ ...session }, big, () => isRestoring({ ...session }, big, served))).toBe(true);
  });

  it('is not taken for one of the same stream in another cluster of the service', async () => {
    vi.stubGlobal('navigator', {});
    const served = { ...page, service: { person: 'ann', openDownload: () => expect.unreachable() } };
    expect(await whileRestoring(session, big, () => isRestoring({ senders: {} }, big, served))).toBe(false);
  });

  it('still runs if the browser denies locks, but other pages cannot detect it', async () => {
    const refuse = () => Promise.reject(new DOMException('storage is switched off', 'SecurityError'));
    browser({ query: refuse, request: refuse });
    expect(await whileRestoring(session, big, () => isRestoring(session, big, page))).toBe(true);
    expect(await isRestoring(session, big, page)).toBeNull();
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

/** A minimal IndexedDB open request. The test completes each request by hand. */
class Opening {
  onsuccess: () => void = () => undefined;
  onerror: () => void = () => undefined;
  readonly result = { close: vi.fn(), onversionchange: () => undefined, onclose: () => undefined };
  readonly error = new Error('the disk is full');
}

let openings: Opening[];
let openDatabase: () => Promise<unknown>;

beforeEach(async () => {
  openings = [];
  vi.stubGlobal('indexedDB', {
    open: (name: string, version: number) => {
      // A higher version would block on pages of the first release, which never close the database.
      expect([name, version]).toEqual(['conclave', 2]);
      const opening = new Opening();
      openings.push(opening);
      return opening;
    },
  });
  vi.resetModules();
  ({ openDatabase } = await import('./indexed-db.ts'));
});
afterEach(() => vi.unstubAllGlobals());

describe('the database connection', () => {
  it('is shared by all callers, even while it is opening', async () => {
    const asked = [openDatabase(), openDatabase()];
    openings[0]!.onsuccess();
    const [first, second] = await Promise.all(asked);
    expect(first).toBe(second);
    expect(await openDatabase()).toBe(first);
    expect(openings).toHaveLength(1);
  });

  it.each(['onversionchange', 'onclose'] as const)('is reopened on demand after %s', async (event) => {
    const opened = openDatabase();
    openings[0]!.onsuccess();
    await opened;
    openings[0]!.result[event]();
    expect(openings[0]!.result.close).toHaveBeenCalledTimes(event === 'onversionchange' ? 1 : 0);
    expect(openings).toHaveLength(1);
    const again = openDatabase();
    openings[1]!.onsuccess();
    expect(await again).toBe(openings[1]!.result);
  });

  it('is retried after an error', async () => {
    const failed = openDatabase();
    openings[0]!.onerror();
    await expect(failed).rejects.toThrow('the disk is full');
    const again = openDatabase();
    openings[1]!.onsuccess();
    expect(await again).toBe(openings[1]!.result);
  });
});

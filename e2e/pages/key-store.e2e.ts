import type { Page } from '@playwright/test';
import { openDemo } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Adds keys to the browser's key store and returns the names of all stored keys. */
function storedKeys(page: Page, added: readonly string[] = []): Promise<IDBValidKey[]> {
  return page.evaluate(async (names) => {
    const opening = indexedDB.open('conclave');
    await new Promise((resolve) => void (opening.onsuccess = resolve));
    const transaction = opening.result.transaction('keys', 'readwrite');
    for (const name of names) transaction.objectStore('keys').put('left behind', name);
    const all = transaction.objectStore('keys').getAllKeys();
    await new Promise((resolve) => void (transaction.oncomplete = resolve));
    opening.result.close();
    return all.result;
  }, added);
}

test('above 1,000 encryption keys, the oldest are evicted to make room for a new tab’s key', async ({
  page,
  context,
  start,
}) => {
  const world = await start();
  await openDemo(page, world);
  await expect.poll(() => storedKeys(page)).toHaveLength(1);
  const [ofFirstTab] = await storedKeys(page);
  const older = Array.from({ length: 1000 }, (_, index) => String(index).padStart(4, '0'));
  await storedKeys(page, older);

  await openDemo(await context.newPage(), world);
  await expect.poll(() => storedKeys(page)).toEqual([...older.slice(2), ofFirstTab, expect.any(String)]);
});

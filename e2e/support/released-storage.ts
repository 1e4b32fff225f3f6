import type { Page } from '@playwright/test';

/** Re-creates the browser storage of a release. Like a page of the first one, it never closes the database. */
export async function leaveStorage(page: Page, url: string, releasedText: (name: string) => string): Promise<void> {
  await page.route('**/nothing', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(`${url}/nothing`);
  const [local, session, database] = ['local-storage', 'session-storage', 'indexed-db'].map((name) =>
    releasedText(`${name}.json`),
  );
  await page.evaluate(
    async ([localText = '', sessionText = '', databaseText = '']) => {
      for (const [storage, text] of [
        [localStorage, localText],
        [sessionStorage, sessionText],
      ] as const)
        for (const [key, value] of Object.entries(JSON.parse(text) as Record<string, string>))
          storage.setItem(key, value);

      interface Tagged {
        readonly $bigint?: string;
        readonly $map?: [unknown, unknown][];
      }
      const revive = (_key: string, value: Tagged | null) =>
        value?.$bigint !== undefined ? BigInt(value.$bigint) : value?.$map !== undefined ? new Map(value.$map) : value;
      const { version, tables } = JSON.parse(databaseText, revive) as {
        readonly version: number;
        readonly tables: Record<string, readonly { readonly key: IDBValidKey; readonly value: unknown }[]>;
      };
      await new Promise((resolve, reject) => {
        const opening = indexedDB.open('conclave', version);
        opening.onerror = reject;
        opening.onupgradeneeded = () => {
          for (const [table, rows] of Object.entries(tables)) {
            const store = opening.result.createObjectStore(table);
            for (const { key, value } of rows) store.put(value, key);
          }
        };
        opening.onsuccess = resolve;
      });
    },
    [local, session, database],
  );
}

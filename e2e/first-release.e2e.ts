import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { releasedLines, releasedText } from '../src/testing/first-release';
import { goTo } from './support/console';
import { logIn } from './support/login';
import { pageOnly } from './support/mode';
import { expect, test } from './support/test';
import { startWorld, type World } from './support/world';

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, names: ['n1', 'n2', 'n3'] });
});
test.afterAll(() => world.dispose());

/** Re-creates the browser storage of the first release. Like a page of that release, it never closes the database. */
async function leaveStorage(page: Page): Promise<void> {
  await page.route('**/nothing', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(`${world.url}/nothing`);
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

test(
  'the URLs, audit log and drafts that the first release saved in the browser are still available',
  pageOnly('the browser’s database'),
  async ({ page, context }) => {
    await leaveStorage(await context.newPage());
    await leaveStorage(page);

    await page.goto(world.url);
    const [address = ''] = JSON.parse(
      (JSON.parse(releasedText('local-storage.json')) as Record<string, string>)['conclave.urls'] ?? '[]',
    ) as readonly string[];
    await page.getByRole('button', { name: address, exact: true }).click({ timeout: 15_000 });
    await expect(page.getByLabel('Servers')).toHaveValue(address);
    const { user, password } = world.cluster.logins.admin;
    await logIn(page, world, { kind: 'password', user, password });

    await goTo(page, 'activity');
    const change = page.locator('[data-testid="change-row"][data-command="serverEvacuate"]');
    await expect(change).toContainText('n4 holds no replicas');
    await expect(change).toHaveAttribute('data-published', 'whole');
    // That release identified clusters by name only.
    await expect(change).toHaveAttribute('data-cluster', 'uncertain');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save audit log' }).click();
    const exported = await readFile(await (await download).path(), 'utf8');
    const idOf = (line: string) => (JSON.parse(line) as { readonly id: string }).id;
    expect(exported.trimEnd().split('\n').map(idOf)).toEqual(
      expect.arrayContaining(releasedLines('changes.jsonl').map(idOf)),
    );

    await goTo(page, 'create/stream?account=APP&step=essentials');
    await expect(page.getByTestId('wizard-restored')).toBeVisible();
    const field = (name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
    await expect(field('Name')).toHaveValue('NEXT');
    await expect(field('Maximum bytes')).toHaveValue('9007199254740993');
    await page.getByRole('link', { name: '2 Review' }).click();
    await page.getByText('Export', { exact: true }).click();
    await page.getByRole('button', { name: 'JSON', exact: true }).click();
    await expect(page.getByTestId('wizard-export')).toContainText('"of_tomorrow"');
  },
);

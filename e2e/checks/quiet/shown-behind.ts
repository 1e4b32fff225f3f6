import { expect, type Browser } from '@playwright/test';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { recordMarks, type MarkEntry } from '#e2e/support/marks.ts';
import type { World } from '#e2e/support/world.ts';

const attributes = ['data-state', 'data-account', 'data-stream', 'data-server', 'data-messages-behind', 'data-as-of'];

/** Pages that show replicas as behind, and the attributes that identify their rows. */
const places = [
  { place: 'streams', marks: 'stream-row', key: ['data-account', 'data-stream'] },
  { place: 'lag', marks: 'lag-row', key: ['data-key'] },
  { place: 'streams/ORDERS/ORDERS_ALL/replicas', marks: 'copy-row', key: ['data-server'], of: 'ORDERS/ORDERS_ALL' },
  { place: 'streams/ORDERS/INVOICES/replicas', marks: 'copy-row', key: ['data-server'], of: 'ORDERS/INVOICES' },
] as const;

/** A page has shown a replica as behind. */
export interface Word {
  readonly at: number;
  /** The timestamp of the data shown. */
  readonly asOf: number;
  readonly stream: string;
  /** Empty means any replica of the stream. */
  readonly server: string;
}

/** Opens the pages that show lag, and records each replica that one of them shows as behind. */
export async function recordShownBehind(browser: Browser, world: World) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 2600 } });
  const pages = await Promise.all(
    places.map(async ({ place, marks, key, ...more }) => {
      const page = await context.newPage();
      await openDemo(page, world);
      await goTo(page, place);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      const record = await recordMarks(page, `[data-testid="${marks}"]`, key, attributes);
      const of = 'of' in more ? more.of : null;
      return { behind: async () => (await record.entries()).filter(isBehind).map((entry) => wordOf(entry, of)) };
    }),
  );
  return {
    words: async () => (await Promise.all(pages.map((page) => page.behind()))).flat(),
    close: () => context.close(),
  };
}

const isBehind = ({ values }: MarkEntry) => Number(values['data-messages-behind']) > 0 && values['data-state'] !== 'ok';

function wordOf({ at, values }: MarkEntry, of: string | null): Word {
  const stream = of ?? `${values['data-account'] ?? ''}/${values['data-stream'] ?? ''}`;
  return { at, asOf: Number(values['data-as-of']), stream, server: values['data-server'] ?? '' };
}

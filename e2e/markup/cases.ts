import { startHost, type Host } from '#e2e/support/host.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { showClusters } from './clusters.ts';
import { showConnect } from './connect.ts';
import { fields } from './fields.ts';
import { showListed } from './listed.ts';
import { showReported } from './reported.ts';
import { showStored } from './stored.ts';
import { Witness } from './witness.ts';

const batchSize = 10;

/** Sends texts through each part's fields under the built app's policy. `reported` takes seconds for each text. */
export function markupCases(texts: Readonly<Record<keyof typeof fields, readonly string[]>>) {
  let host: Host;
  test.use({ viewport: { width: 2200, height: 1700 }, actionTimeout: 60_000 });
  test.beforeAll(async () => void (host = await startHost()));
  test.afterAll(() => host.close());

  for (const [part, where, show] of [
    ['listed', 'in the console and on a wall', showListed],
    ['connect', 'on the connect page', showConnect],
    ['clusters', 'among several clusters', showClusters],
  ] as const) {
    for (let first = 0; first < texts[part].length; first += batchSize) {
      const batch = texts[part].slice(first, first + batchSize);
      test(`markup ${where} is shown literally, from text ${String(first + 1)}`, async ({ page }) => {
        const witness = await Witness.of(page);
        await show(page, witness, batch);
        witness.conclude(batch, fields[part]);
      });
    }
  }

  for (const [index, text] of texts.reported.entries()) {
    test(`markup that servers, tokens and hosts supply is shown literally, text ${String(index + 1)}`, async ({
      page,
    }) => {
      const witness = await Witness.of(page);
      await showReported(page, host, witness, text);
      witness.conclude([text], fields.reported);
    });
  }

  test('markup in messages, keys and objects is shown literally', async ({ page }) => {
    const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
    try {
      const witness = await Witness.of(page);
      await showStored(page, world, host, witness, texts.stored);
      witness.conclude(texts.stored, fields.stored);

      // The witness does notice markup that has become an element of the frame.
      await page.frames()[1]!.evaluate(() => {
        document.body.append(Object.assign(document.createElement('img'), { src: '/hurt' }));
        document.body.setAttribute('style', 'color: red');
      });
      const kinds = () => witness.harm.map((harm) => harm.split(':')[0]);
      await expect.poll(kinds).toEqual(expect.arrayContaining(['element', 'request', 'violation']));
    } finally {
      await world.dispose();
    }
  });
}

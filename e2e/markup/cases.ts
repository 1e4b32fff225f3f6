import { startHost, type Host } from '../support/host';
import { expect, test } from '../support/test';
import { startWorld } from '../support/world';
import { reportedFields, showReported } from './reported';
import { showStored, storedFields } from './stored';
import { Witness } from './witness';

const batchSize = 10;

/** Sends texts through every field of a frame under the built app's policy. `reported` takes seconds for each text. */
export function markupCases(texts: { readonly reported: readonly string[]; readonly stored: readonly string[] }) {
  let host: Host;
  test.use({ viewport: { width: 2200, height: 1700 } });
  test.beforeAll(async () => void (host = await startHost()));
  test.afterAll(() => host.close());

  for (let first = 0; first < texts.reported.length; first += batchSize) {
    const batch = texts.reported.slice(first, first + batchSize);
    test(`markup that servers, tokens and hosts supply is shown literally, from text ${String(first + 1)}`, async ({
      page,
    }) => {
      const witness = await Witness.of(page);
      for (const text of batch) await test.step(text, () => showReported(page, host, witness, text));
      witness.conclude(batch, reportedFields);
    });
  }

  test('markup in messages, keys and objects is shown literally', async ({ page }) => {
    const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
    try {
      const witness = await Witness.of(page);
      await showStored(page, world, host, witness, texts.stored);
      witness.conclude(texts.stored, storedFields);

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

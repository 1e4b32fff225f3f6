import { startHost, type Host } from '#e2e/support/host.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { showClusters } from './markup/clusters.ts';
import { showConnect } from './markup/connect.ts';
import { fields } from './markup/fields.ts';
import { showListed } from './markup/listed.ts';
import { showReported } from './markup/reported.ts';
import { showStored } from './markup/stored.ts';
import { Witness } from './markup/witness.ts';

/**
 * Texts that a careless page would run, load or rewrite, by kind. Each is a valid subject and fits a label, so that real servers
 * carry it and no page shortens it. What they would call or load is named `hurt`, on the page's own origin.
 */
const kinds = {
  html: '<img/src=hurt/onerror=hurt()>',
  svg: '</text></svg><image/href=hurt>',
  attribute: '"onfocus="hurt()"autofocus="',
  url: 'javascript:hurt()',
  urlEscapes: '%3Cimg%2Fsrc%3Dhurt%3E%2F%25',
  css: 'red;background:url(/hurt)',
  entities: '&lt;b&gt;&amp;&quot;',
  nameOfEveryObject: '__proto__',
  formula: '=1+1;@SUM(A1)',
  mixed: '"><img/src=hurt>$t(ui:close){{name}}$&',
};
const texts = Object.values(kinds);

let host: Host;
test.describe.configure({ mode: 'parallel' });
test.use({ viewport: { width: 2200, height: 1700 }, actionTimeout: 60_000 });
test.beforeAll(async () => void (host = await startHost()));
test.afterAll(() => host.close());

for (const [part, where, show] of [
  ['listed', 'in the console and on a wall', showListed],
  ['connect', 'on the connect page', showConnect],
  ['clusters', 'among several clusters', showClusters],
] as const) {
  test(`markup ${where} is shown literally`, async ({ page }) => {
    const witness = await Witness.of(page);
    await show(page, witness, texts);
    witness.conclude(texts, fields[part]);
  });
}

// Each of these takes a cluster and a service of its own.
for (const kind of ['mixed', 'nameOfEveryObject', 'url'] as const) {
  test(`markup that servers, tokens and hosts supply is shown literally: ${kind}`, async ({ page }) => {
    const witness = await Witness.of(page);
    await showReported(page, host, witness, kinds[kind]);
    witness.conclude([kinds[kind]], fields.reported);
  });
}

test('markup in messages, keys and objects is shown literally', async ({ page }) => {
  const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  try {
    const witness = await Witness.of(page);
    await showStored(page, world, host, witness, texts);
    witness.conclude(texts, fields.stored);

    // The witness does notice markup that has become an element of the frame.
    await page.frames()[1]!.evaluate(() => {
      document.body.append(Object.assign(document.createElement('img'), { src: '/hurt' }));
      document.body.setAttribute('style', 'color: red');
    });
    const harms = () => witness.harm.map((harm) => harm.split(':')[0]);
    await expect.poll(harms).toEqual(expect.arrayContaining(['element', 'request', 'violation']));
  } finally {
    await world.dispose();
  }
});

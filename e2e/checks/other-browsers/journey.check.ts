import { ensureOtherBrowsers } from '#scripts/setup/other-browsers.ts';
import { mainPages } from '#e2e/support/main-pages.ts';
import { afterServices, startService } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { openFirefox } from './firefox.ts';
import { openWebKit } from './webkit.ts';

const button = (text: string) => `//button[contains(., "${text}") and not(@aria-disabled="true")]`;

test.use({ trace: 'off' });
test.describe.configure({ timeout: 120_000 });
// A first installation does not count against a test's time.
test.beforeAll(ensureOtherBrowsers);

for (const [browser, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit }))
  for (const mode of ['page-only', 'service'])
    test(`${browser}, ${mode}: the main screens, a step-down and a crash`, async () => {
      const world = await startWorld();
      afterServices(() => world.dispose());
      const tab = await open();
      const goTo = (path: string) => tab.evaluate(`location.hash = ${JSON.stringify(`#/c/C1/${path}`)}`);
      const expectShown = (selector: string) =>
        expect
          .poll(() => tab.evaluate(`document.querySelector(${JSON.stringify(selector)}) !== null`), selector)
          .toBe(true);

      if (mode === 'service') await tab.goto((await startService(world.serviceOptions('admin'))).address);
      else {
        await tab.goto(world.demoUrl);
        await tab.click(button('Open as administrator'));
      }
      await expectShown('[data-testid="overview-sentence"]');
      for (const [path, selector] of Object.values(mainPages)) {
        await goTo(path);
        await expectShown(selector);
      }

      const before = await world.cluster.waitForMetaLeader();
      await goTo('meta');
      await tab.click(button('Step down…'));
      await tab.click(button(`Step down ${before}`));
      await expectShown('[data-testid="outcome"][data-state="verified"]');
      expect(await world.cluster.waitForMetaLeader()).not.toBe(before);

      await goTo('servers');
      await world.cluster.kill('n3');
      await expectShown('[data-testid="server-row"][data-server="n3"][data-presence="silent"]');
    });

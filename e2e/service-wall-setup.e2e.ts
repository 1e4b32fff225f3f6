import { pathToFileURL } from 'node:url';
import type { Browser, Page } from '@playwright/test';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expect, test } from './pages/test.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, waitForOverview } from './support/console.ts';
import { addressFor } from './support/people.ts';
import { startService, type TestService } from './support/service.ts';
import { createWall } from './support/walls.ts';

let service: TestService;
const kiosks: Page[] = [];
test.beforeEach(async ({ start }) => {
  service = await startService((await start(demoCluster())).serviceOptions('admin'));
});
test.afterEach(() => Promise.all(kiosks.splice(0).map((kiosk) => kiosk.close())));

/** Opens an address in a browser without cookies. */
async function newKiosk(browser: Browser, address: string) {
  const kiosk = await browser.newPage();
  kiosks.push(kiosk);
  await kiosk.goto(address);
  return kiosk;
}

async function openWalls(page: Page, address = service.address) {
  await page.goto(address);
  await waitForOverview(page);
  await goTo(page, 'walls');
}

const expectLive = (kiosk: Page) => expect(kiosk.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');
const shownAddress = (page: Page) => page.getByRole('group', { name: 'The wall’s address' }).innerText();
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('a wall is created, opened in one browser, changed and revoked', async ({ page, browser }) => {
  await openWalls(page);
  await page.getByLabel('Name', { exact: true }).fill('<i>Lobby</i>');
  await page.getByLabel('Theme', { exact: true }).selectOption('light');
  await expectCleanInBothThemes(page);
  await press(page, 'Create wall');
  const address = await shownAddress(page);
  expect(address).toMatch(/\/clusters\/[^/]+\/wall\.html\?wall=\w+&theme=light#code=[\w-]{32}$/);
  await expect(page.getByRole('dialog')).toContainText('This address works only on this machine');
  await press(page, 'Done');
  await expect(page.getByTestId('wall-row')).toContainText('<i>Lobby</i>');
  const contact = page.getByTestId('wall-contact');
  await expect(contact).toHaveAttribute('data-state', 'unused');

  const kiosk = await newKiosk(browser, address);
  await expectLive(kiosk);
  await expect(contact).toHaveAttribute('data-state', 'connected');
  await expect((await newKiosk(browser, address)).getByText('This address is used or expired')).toBeVisible();
  await expect((await newKiosk(browser, address.replace(/#.*/, ''))).getByText('is not signed in')).toBeVisible();
  await kiosk.goto('about:blank');
  await expect(contact).toHaveAttribute('data-state', 'disconnected');
  await kiosk.goto(address);
  await expectLive(kiosk);

  await press(page, 'Settings');
  await expect(page.getByLabel('Theme', { exact: true })).toHaveValue('light');
  await page.getByLabel('Theme', { exact: true }).selectOption('dark');
  await press(page, 'Save settings');
  const changed = await shownAddress(page);
  expect(changed).toBe(address.replace(/&.*/, ''));
  await press(page, 'Done');
  await kiosk.goto(changed);
  await expectLive(kiosk);

  await press(page, 'Revoke…');
  await press(page, 'Revoke wall');
  await expect(kiosk.getByText('This wall was revoked')).toBeVisible();
  await expect(kiosk.getByTestId('wall')).toHaveCount(0);
  await expect(page.getByText('No walls yet.')).toBeVisible();
});

test('a token file waits for the service, and opens in browsers without cookies', async ({ page, browser }, info) => {
  await createWall(service, { name: '</script>"Hall' });
  await openWalls(page);
  await press(page, 'New address');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download token file')]);
  const file = info.outputPath(download.suggestedFilename());
  await download.saveAs(file);
  await press(page, 'Done');

  await service.stop('SIGKILL');
  await expect(page.getByTestId('wall-contact')).toHaveAttribute('data-state', 'unknown');
  const early = await newKiosk(browser, pathToFileURL(file).href);
  await early.waitForEvent('requestfailed');
  await expect(early.getByRole('heading')).toHaveText('Waiting for Conclave');
  await expect(early.getByText('</script>"Hall')).toBeVisible();
  await service.start();
  await expectLive(early);
  expect(early.url()).not.toContain('code=');
  await expectLive(await newKiosk(browser, pathToFileURL(file).href));
  await expect(page.getByTestId('wall-contact')).toContainText('Connected on 2 screens');
});

test('a wall starts although the response with its cookie was lost', { tag: '@verify' }, async ({ page }) => {
  const { id, code, address } = await createWall(service);
  await page.route(
    (url) => url.pathname.endsWith('/session'),
    async (route) => {
      // Not `route.fetch`, which would give the browser the cookie.
      await fetch(`${service.url}/session?wall=${id}`, {
        method: 'POST',
        body: code,
        headers: { origin: service.url },
      });
      await route.abort();
    },
    { times: 1 },
  );
  await page.goto(address);
  await expectLive(page);
});

test('a viewer gets no list, and an address for their own browser', async ({ page }) => {
  await openWalls(page, await addressFor(service, 'viewer'));
  await expect(page.getByTestId('wall-address')).toContainText('ask an administrator');
  await expect(page.getByRole('region', { name: 'Walls of this service' })).toHaveCount(0);
  await page.goto(await shownAddress(page));
  await expectLive(page);
});

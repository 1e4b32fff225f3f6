import { expect, type Page } from '@playwright/test';
import { openDemo, openPanel, test, verdictOf } from '#e2e/support/demo.ts';
import { saveInBothThemes } from './save.ts';

const viewports = [
  { width: 390, height: 844 },
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
];
const patient = { timeout: 240_000 };

const faults = {
  killed: 'Kill a server',
  frozen: 'Freeze a server',
  slow: 'Slow down a worker',
  failing: 'Send a message that always fails',
  damaged: 'Damage a replica',
};
const ofServers = { killed: faults.killed, frozen: faults.frozen };

const demos = [
  { name: 'plain', args: [], faults },
  { name: 'super', args: ['--super'], faults },
  { name: 'realistic', args: ['--realistic'], faults: ofServers },
];

test.describe.configure({ mode: 'parallel' });

for (const { name, args, faults: offered } of demos) {
  test(`the overview of the ${name} demo, calm and during each fault`, async ({ demo, page }) => {
    test.setTimeout(30 * 60_000);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openDemo(page, await demo.start(...args));
    const problems = page.locator('[data-testid="finding"][data-phase="open"]');
    await expect(verdictOf(page)).toHaveText('Healthy', patient);
    await save(page, `overview-${name}-calm`);
    for (const [state, title] of Object.entries(offered)) {
      await toggle(page, title, 'Active');
      await expect(problems.first()).toBeVisible(patient);
      await save(page, `overview-${name}-${state}`);
      await toggle(page, title, 'Not active');
      await expect(problems).toHaveCount(0, patient);
      await expect(verdictOf(page)).toHaveText('Healthy', patient);
    }
  });
}

/** The last button of a fault causes or mends it. */
async function toggle(page: Page, title: string, status: string) {
  const fault = (await openPanel(page, 'Faults')).getByRole('region', { name: title });
  await fault.getByRole('button').last().click();
  await expect(fault.getByRole('status')).toHaveText(status, patient);
  await page.keyboard.press('Escape');
}

async function save(page: Page, name: string) {
  for (const viewport of viewports) {
    await page.setViewportSize(viewport);
    await saveInBothThemes(page, `${name}-${viewport.width}`);
  }
}

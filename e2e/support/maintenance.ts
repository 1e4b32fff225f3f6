import { expect, type Locator, type Page } from '@playwright/test';

export const verdict = (page: Page) => page.getByTestId('maintenance-verdict');
export const step = (page: Page, id: string) => page.locator(`[data-testid="check-step"][data-step="${id}"]`);

const patient = { timeout: 90_000 };

/** The offer to balance is withdrawn if the write rates even out, so this does not wait for the button. */
async function pressIfOffered(button: Locator): Promise<void> {
  await button.evaluateAll(([offered]) => offered?.focus());
  await button.page().keyboard.press('Enter');
}

/**
 * Presses each button that prepares a server or moves leaders once, until the page shows a verdict or an element. Which
 * steps need one depends on the server's leaders. A step that fails offers *Retry*, which is never pressed.
 */
export async function proceedTo(page: Page, wanted: string | Locator, press = pressIfOffered) {
  const next = verdict(page).getByRole('button', { name: /^(Accept|Prepare|Continue|Balance:|Move \d)/ });
  const goal = typeof wanted === 'string' ? verdict(page).and(page.locator(`[data-state="${wanted}"]`)) : wanted;
  for (;;) {
    await expect(next.or(goal).first()).toBeVisible(patient);
    const [offered] = await next.elementHandles();
    if (offered === undefined && (await goal.isVisible())) return;
    if (offered === undefined) continue;
    await press(next);
    await offered.waitForElementState('hidden', patient);
  }
}

export const replacement = (page: Page) => page.getByTestId('replacement');

/** Follows the link to a dead server's replacement. Returns the plan of its removal. */
export async function openRemoval(page: Page, { needsServer }: { needsServer: boolean }): Promise<Locator> {
  await page.getByRole('link', { name: /^Replace / }).click(patient);
  if (needsServer) await page.getByRole('button', { name: 'Remove it without a new server…' }).click(patient);
  return page.getByTestId('removal');
}

export async function expectRemoved(page: Page) {
  await expect(replacement(page)).toContainText('is not a peer of the meta group', patient);
}

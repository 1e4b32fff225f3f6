import { expect, type Page } from '@playwright/test';

export const verdict = (page: Page) => page.getByTestId('maintenance-verdict');
export const step = (page: Page, id: string) => page.locator(`[data-testid="check-step"][data-step="${id}"]`);

/** Presses the buttons that prepare a server or move leaders until the page reaches a verdict. */
export async function proceedTo(page: Page, wanted: string) {
  const next = verdict(page).getByRole('button', {
    name: /^(Accept|Prepare|Continue|Balance:|Move \d)/,
  });
  const reached = verdict(page).and(page.locator(`[data-state="${wanted}"]`));
  await expect(async () => {
    if (await next.isVisible()) await next.press('Enter', { timeout: 1000 });
    await expect(reached).toBeVisible({ timeout: 2000 });
    expect(await next.count()).toBe(0);
  }).toPass({ timeout: 90_000, intervals: [100] });
}

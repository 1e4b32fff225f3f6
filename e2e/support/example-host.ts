import type { FrameLocator, Page } from '@playwright/test';
import { expect } from './test.ts';

export const frameOf = (page: Page): FrameLocator => page.frameLocator('conclave-console iframe');

/** A link of the reference host's own navigation. */
export const hostLink = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name });

export const expectHostState = (page: Page, state: string) =>
  expect(page.getByRole('status')).toHaveAttribute('data-state', state, { timeout: 30_000 });

/** Answers the reference host's dialog, which must name the target. */
export async function answerHost(page: Page, target: string, answer: 'Confirm' | 'Cancel' = 'Confirm') {
  await expect(page.getByRole('dialog')).toContainText(target);
  await page.getByRole('dialog').getByRole('button', { name: answer }).click();
}

/** Collects the error codes that the reference host logs, and every violation of its policy or the frame's. */
export function hostErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    const [, code] = /^Conclave: ([\w-]+):/.exec(message.text()) ?? [];
    if (code !== undefined) errors.push(code);
    else if (/Content Security Policy|Trusted/.test(message.text())) errors.push(message.text());
  });
  page.on('pageerror', ({ message }) => errors.push(message));
  return errors;
}

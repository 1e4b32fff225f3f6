import { expect, type Page } from '@playwright/test';
import problems from '#text/catalogues/en/problems.ts';

export async function logIn(page: Page, url: string, user: string, password: string) {
  await page.getByLabel('Servers').fill(url);
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Connect' }).click();
}

export const problem = (page: Page, code: string) => page.locator(`[data-problem="${code}"]`);

/** Expects this problem alone, with its full text: what happened, why, and what to do next. */
export async function expectTold(
  page: Page,
  code: 'expiredCredentials' | 'badCredentials' | 'jetstreamDisabled' | 'connectionLimit',
) {
  const notice = problem(page, code);
  await expect(notice).toBeVisible({ timeout: 15_000 });
  const { title, why, next } = problems.connect[code];
  for (const words of [title, why, next]) await expect(notice).toContainText(words);
  await expect(page.locator('[data-problem]')).toHaveCount(1);
}

export async function logInWithCreds(page: Page, url: string, creds: string) {
  await page.getByLabel('Servers').fill(url);
  await page.getByLabel('Sign in with').selectOption({ label: 'Credentials file' });
  await page.getByLabel('Credentials', { exact: true }).fill(creds);
  await page.getByRole('button', { name: 'Connect' }).click();
}

/** Expects the input to be kept, and no secret to be readable on the page or in its URL. */
export async function expectKept(page: Page, url: string, creds: string) {
  await expect(page.getByLabel('Servers')).toHaveValue(url);
  const field = page.getByLabel('Credentials', { exact: true });
  await expect(field).not.toHaveValue('');
  await expect(field).toHaveAttribute('type', 'password');
  const secrets = creds.split(/\s+/).filter((word) => word.length > 20);
  for (const secret of secrets) {
    expect(page.url()).not.toContain(secret);
    await expect(page.locator('body')).not.toContainText(secret);
  }
}

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';

export const patient = { timeout: 300_000 };

export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click(patient);

export async function switchOver(page: Page) {
  await press(page, 'Switch to JetStream…');
  await press(page, 'Switch 10 channels');
}

export async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download', patient), press(page, name)]);
  return readFileSync(await file.path(), 'utf8');
}

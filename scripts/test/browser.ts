import { ensureEveryBuild } from '#scripts/setup/build.ts';
import { ensureChromium } from '#scripts/setup/chromium.ts';

/** A global set-up: the builds, and a Chromium, whose path the workers inherit. */
export default async function prepareBrowser(): Promise<void> {
  await ensureEveryBuild();
  const path = await ensureChromium();
  if (path !== undefined) process.env['CHROMIUM_PATH'] = path;
}

/** `npm run screenshots`: regenerates `docs/screenshots/` from real and simulated clusters. Arguments select files. */
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.ts';
import { ensureChromium } from './setup/chromium.ts';
import { ensureDependencies } from './setup/dependencies.ts';
import { runPackage } from './setup/run.ts';

await ensureDependencies();
const chromium = await ensureChromium();
for (const build of [demoBuild, serviceBuild]) await ensureBuild(build);
const { code } = await runPackage(
  '@playwright/test/cli.js',
  ['test', '--config', 'e2e/screenshots/playwright.config.ts', ...process.argv.slice(2)],
  { env: chromium === undefined ? {} : { CHROMIUM_PATH: chromium }, onLine: (line) => console.log(line) },
);
process.exitCode = code;

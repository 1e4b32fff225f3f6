// @ts-check
/** `npm run check:package`: installs the package in each documented way, and uses every screen of each installation. */
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { runPackage } from './setup/run.mjs';

requireNode();
await ensureDependencies();
const chromium = await ensureChromium();
const { code } = await runPackage(
  '@playwright/test/cli.js',
  ['test', '--config', 'e2e/checks/playwright.config.ts', 'package.check', ...process.argv.slice(2)],
  { env: chromium === undefined ? {} : { CHROMIUM_PATH: chromium }, onLine: (line) => console.log(line) },
);
process.exitCode = code;

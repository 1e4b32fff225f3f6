import { existsSync } from 'node:fs';
import { install, mayInstall, onPath } from './programs.ts';
import { runPackage } from './run.ts';

/**
 * The headless shell comes first: without the browser UI it uses a third less CPU time, and it is also what Playwright
 * downloads.
 */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** @returns an installed Chromium: `CHROMIUM_PATH`, else the best on PATH */
function installed(): string | undefined {
  const asked = process.env['CHROMIUM_PATH'];
  if (asked !== undefined && existsSync(asked)) return asked;
  return onPath(names);
}

/**
 * Finds a Chromium for the browser tests: an installed one, else Debian's package when running as root on Debian, else
 * Playwright's download.
 * @returns its path; undefined to use Playwright's own
 */
export async function ensureChromium(): Promise<string | undefined> {
  const found = installed();
  if (found !== undefined) return found;
  const tried = [];
  if (mayInstall()) {
    for (const name of names.slice(0, 2)) {
      const { code, output } = await install([name]);
      const package_ = installed();
      if (code === 0 && package_ !== undefined) return package_;
      tried.push(`apt-get install ${name}: ${lastLine(output)}`);
    }
  }
  const { code, output } = await runPackage('@playwright/test/cli.js', ['install', 'chromium']);
  if (code === 0) return undefined;
  tried.push(`playwright install chromium: ${lastLine(output)}`);
  throw new Error(`no Chromium: install one and set CHROMIUM_PATH. Tried:\n  ${tried.join('\n  ')}`);
}

function lastLine(text: string) {
  return text.trim().split('\n').at(-1) ?? '';
}

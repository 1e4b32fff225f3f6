import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { root } from '../../scripts/setup/run.mjs';
import { goTo } from '../support/console';
import { mainPages } from '../support/main-pages';

const testId = (id: string) => `[data-testid="${id}"]`;
const orders = 'streams/ORDERS/ORDERS';

/** Each screen of the demo's cluster, and a selector that shows it has rendered. */
const screens: readonly (readonly [path: string, selector: string])[] = [
  ...Object.values(mainPages),
  ['access', testId('access-row')],
  ['activity', 'h1:has-text("Activity")'],
  ['lag', testId('lag-sentence')],
  ['streaming', 'h1:has-text("NATS Streaming")'],
  ['servers/n1/take-out', testId('check-step')],
  ['servers/n1/replace', testId('add-server')],
  ['report', testId('report-item')],
  ['rolling-restart', testId('restart-row')],
  [`${orders}/messages`, testId('message-row')],
  [`${orders}/subjects`, testId('subject-row')],
  [`${orders}/publish`, testId('publish-send')],
  [`${orders}/consumers/billing/fetch`, testId('fetch')],
  ['kv/APP/settings', testId('key-row')],
  ['objects/APP/reports', testId('object-row')],
  ['restore', testId('restore')],
  ['create/kv?account=APP', testId('wizard-step')],
  ['create/objects?account=APP', testId('wizard-step')],
  [`${orders}/edit`, testId('wizard-step')],
  [`${orders}/create/consumer`, testId('wizard-step')],
  [`${orders}/consumers/billing/edit`, testId('wizard-step')],
];

/** Collects uncaught errors, console errors and violations of the Content Security Policy. */
export async function collectErrors(page: Page): Promise<readonly string[]> {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
  });
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => {
      reportError(new Error(`${violatedDirective} forbids ${blockedURI}`));
    });
  });
  return errors;
}

/** Visits every route of the console, which must be signed in to ORDERS and APP. Returns how many there are. */
export async function visitEveryScreen(page: Page): Promise<number> {
  expect(routesWithoutScreen()).toEqual([]);
  for (const [path, selector] of screens) {
    // Screens share selectors, so the previous one must be gone first.
    await goTo(page, 'no-such-screen');
    await expect(page.locator(selector)).toHaveCount(0);
    await goTo(page, path);
    await expect(page.locator(selector).first(), path).toBeVisible();
  }
  return screens.length;
}

function routesWithoutScreen(): readonly string[] {
  const router = readFileSync(`${root}/src/app/router.tsx`, 'utf8');
  const routes = [...router.matchAll(/'\/c\/\$cluster\/([^']+)'/g)].map(([, route = '']) => route);
  expect(routes).toContain('overview');
  return routes.filter((route) => {
    const pattern = new RegExp(`^${route.replaceAll(/\$\w+/g, '[^/]+')}(\\?|$)`);
    return !screens.some(([path]) => pattern.test(path));
  });
}

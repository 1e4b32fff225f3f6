import { expect, type Page } from '@playwright/test';

/** Pages that show server, stream or account names. */
export const screens = ['overview', 'servers', 'meta', 'streams', 'topology', 'what-if'];

/** Bidirectional controls and invisible characters, which must always be shown escaped. */
const invisible = '[\\u200b-\\u200f\\u202a-\\u202e\\u2066-\\u2069]';

/** Expects that no cluster data became an element, ran as script, hid characters or made the page overflow. */
export async function expectUnhurt(page: Page) {
  const state = await page.evaluate((pattern) => {
    const hidden = new RegExp(pattern, 'u');
    const said = [...document.querySelectorAll('*')].flatMap((element) =>
      ['title', 'aria-label', 'aria-description', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
    );
    return {
      hurt: 'conclaveHurt' in window || 'polluted' in {},
      foreign: document.querySelectorAll('img, b, i, svg[onload], script:not([src])').length,
      scripted: document.querySelectorAll('a[href^="javascript:"]').length,
      wider: document.documentElement.scrollWidth - document.documentElement.clientWidth,
      hidden: [document.title, document.body.textContent, ...said].filter((text) => hidden.test(text)),
    };
  }, invisible);
  expect(state).toEqual({ hurt: false, foreign: 0, scripted: 0, wider: 0, hidden: [] });
}

import type { Browser } from '@playwright/test';
import { signedInBrowser } from './pages.ts';
import type { Subject } from './subjects.ts';

export type FirstScreen = 'overview' | 'streams';

/** In ms, until the frame that shows the screen. */
export interface FirstView {
  /** From its creation, so including the handshake. */
  readonly sinceSocket: number;
  readonly sinceOpen: number;
  readonly sinceNavigation: number;
}

/** Opens a screen in a new browser. The page takes the times itself, so that the test runner adds no delay. */
export async function timeFirstView(browser: Browser, subject: Subject, screen: FirstScreen): Promise<FirstView> {
  const context = await signedInBrowser(browser, subject);
  const page = await context.newPage();
  const { servers, streams } = subject;
  await page.addInitScript(watchFirstView, { screen, servers, streams });
  await page.goto(`${subject.service.url}/${screen === 'overview' ? '' : '#/c/C1/streams'}`);
  const view = await page.evaluate(() => (globalThis as unknown as { firstView: Promise<FirstView> }).firstView);
  await context.close();
  return view;
}

/** Runs in the page. */
function watchFirstView({ screen, servers, streams }: { screen: FirstScreen; servers: number; streams: number }) {
  let [socketAt, openAt] = [Number.NaN, Number.NaN];
  globalThis.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      super(url);
      socketAt = performance.now();
      this.addEventListener('open', () => (openAt = performance.now()));
    }
  };
  const count = (selector: string) => document.querySelectorAll(selector).length;
  const isComplete = () =>
    screen === 'streams'
      ? count('[data-testid="stream-row"]') >= 20
      : count('[data-testid="server-row"][data-presence="answering"]') === servers &&
        count('[data-testid="meta-leader"]:not([data-leader=""])') > 0 &&
        count(`[data-testid="overview-sentence"][data-streams="${streams}"]`) > 0;
  const firstView = new Promise<FirstView>((resolve) => {
    const observer = new MutationObserver(() => {
      if (!isComplete()) return;
      observer.disconnect();
      requestAnimationFrame(() => {
        const now = performance.now();
        resolve({ sinceSocket: now - socketAt, sinceOpen: now - openAt, sinceNavigation: now });
      });
    });
    observer.observe(document, { childList: true, subtree: true, attributes: true });
  });
  Object.assign(globalThis, { firstView });
}

import { setTimeout as measureFor } from 'node:timers/promises';
import { recordMarks } from '#e2e/support/marks.ts';
import { expect, test } from '#e2e/support/test.ts';
import { timeFirstView } from './first-view.ts';
import { open, signedInBrowser } from './pages.ts';
import { largeSubject, realSubject, subjectsOfEachTest } from './subjects.ts';

const minute = 60_000;

const subjects = subjectsOfEachTest();

// The consumer page also polls a query of its own.
for (const [path, content] of [
  ['streams', 'stream-row'],
  ['streams/ORDERS/ORDERS/consumers/billing', 'consumer-title'],
] as const) {
  test(`requests with 1, 10 and 50 pages on ${path}`, async ({ browser }) => {
    const subject = await realSubject();
    subjects.push(subject);
    const context = await signedInBrowser(browser, subject);
    await context.addInitScript(renderOnlyWhileDisplayed);
    const rates = [];
    for (const pages of [1, 10, 50]) {
      while (context.pages().length < pages) {
        const page = await open(context, subject, path);
        await expect(page.getByTestId(content).first()).toBeVisible({ timeout: minute });
        // Rendering 50 pages would starve the service, and so lower its rate. They still count as visible.
        await page.evaluate(() => (document.body.hidden = true));
      }
      // What pages request once, when they open, is not part of the rate.
      await measureFor(10_000);
      const before = await subject.requests();
      await measureFor(minute);
      rates.push((await subject.requests()) - before);
    }
    console.log(`requests a minute with 1, 10 and 50 pages on ${path}: ${rates.join(', ')}`);
    expect(Math.max(...rates)).toBeLessThanOrEqual(1.15 * Math.min(...rates));
    const last = context.pages().at(-1)!;
    const freshness = last.locator('p[data-as-of]').first();
    const asOf = await freshness.getAttribute('data-as-of');
    await last.evaluate(() => (document.body.hidden = false));
    await expect(freshness).not.toHaveAttribute('data-as-of', asOf!);
    await expect(freshness).toHaveAttribute('data-state', 'live');
    await context.close();
  });
}

test('short of CPU with 10,000 streams, the service reports no false problem and catches up', async ({ browser }) => {
  const subject = await largeSubject();
  subjects.push(subject);
  await timeFirstView(browser, subject, 'overview');
  const context = await signedInBrowser(browser, subject);
  const page = await open(context, subject, 'overview');
  await open(context, subject, 'streams');
  const watched = 'p[data-as-of], [data-testid="finding"], [data-testid="latest-incident"]';
  const marks = await recordMarks(page, watched, 'data-testid', ['data-state']);
  const from = Date.now();
  for (let elapsed = 0; elapsed < 3; elapsed += 1) {
    const [visitor] = await Promise.all([open(context, subject, 'streams'), throttle(subject.service.pid, minute)]);
    await visitor.close();
  }
  await expect(page.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live');
  const entries = await marks.entries();
  const pauses = entries.flatMap(({ at, values }, index) =>
    values['data-state'] === 'live' ? [] : [(entries[index + 1]?.at ?? Date.now()) - at],
  );
  console.log(`not live in ${Date.now() - from} ms with an eighth of the time, in ms: ${pauses.join(', ') || 'never'}`);
  expect(entries.filter(({ key }) => key !== '')).toEqual([]);
  expect(Math.max(0, ...pauses)).toBeLessThanOrEqual(10_000);
  await context.close();
});

/** Runs in the page. React begins each render in a microtask; watches, credits and queries go on without it. */
function renderOnlyWhileDisplayed() {
  const queue = queueMicrotask;
  globalThis.queueMicrotask = (task) => {
    if (document.querySelector('body[hidden]')) setTimeout(() => queueMicrotask(task), 1000);
    else queue(task);
  };
}

/** Lets a process run for 12 ms in every 100, much as a container's CPU limit does. */
async function throttle(pid: number, duration: number): Promise<void> {
  for (const end = Date.now() + duration; Date.now() < end;) {
    process.kill(pid, 'SIGSTOP');
    await measureFor(88);
    process.kill(pid, 'SIGCONT');
    await measureFor(12);
  }
}

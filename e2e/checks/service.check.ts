import { execFileSync } from 'node:child_process';
import { setTimeout as measureFor } from 'node:timers/promises';
import type { BrowserContext, Page } from '@playwright/test';
import { recordMarks } from '../support/marks';
import { expect, test } from '../support/test';
import { signedInBrowser, timeFirstView } from './service/first-view';
import { largeSubject, realSubject, type Subject } from './service/subjects';

const soakMinutes = Number(process.env['CONCLAVE_SOAK_MINUTES'] ?? 20);
const maxFirstViewMs = 300;
const maxResidentMiB = 400;
const minute = 60_000;

const subjects: Subject[] = [];
test.afterEach(async ({}, { status }) => {
  for (const subject of subjects.splice(0)) {
    if (status !== 'passed') console.log(subject.service.output().replace(/#code=\S+/, ''));
    await subject.dispose();
  }
});

for (const [size, start] of [
  ['30', realSubject],
  ['10,000', largeSubject],
] as const) {
  test(`first view, ${size} streams`, async ({ browser }) => {
    const subject = await start();
    subjects.push(subject);
    // Returns once the service has read the whole cluster.
    await timeFirstView(browser, subject, 'overview');
    for (const screen of ['overview', 'streams'] as const) {
      const views = [];
      for (let n = 0; n < 15; n += 1) views.push(await timeFirstView(browser, subject, screen));
      for (const since of ['sinceOpen', 'sinceSocket', 'sinceNavigation'] as const) {
        const times = views.map((view) => Math.round(view[since])).sort((a, b) => a - b);
        console.log(`${screen}, ${size} streams, ${since}: median ${median(times)} ms of ${times.join(' ')}`);
      }
      expect.soft(median(views.map(({ sinceSocket }) => sinceSocket))).toBeLessThanOrEqual(maxFirstViewMs);
    }
  });
}

// The consumer page also polls a query of its own.
for (const [path, content] of [
  ['streams', 'stream-row'],
  ['streams/ORDERS/ORDERS/consumers/billing', 'consumer-title'],
] as const) {
  test(`requests with 1, 10 and 50 pages on ${path}`, async ({ browser }) => {
    const subject = await realSubject();
    subjects.push(subject);
    const context = await signedInBrowser(browser, subject);
    const rates = [];
    for (const pages of [1, 10, 50]) {
      while (context.pages().length < pages) {
        const page = await open(context, subject, path);
        await expect(page.getByTestId(content).first()).toBeVisible({ timeout: minute });
        // Drawing 50 pages would starve the service, and so lower its rate. They still count as visible.
        await page.evaluate(() => (document.body.style.display = 'none'));
      }
      // What pages request once, when they open, is not part of the rate.
      await measureFor(10_000);
      const before = await subject.requests();
      await measureFor(minute);
      rates.push((await subject.requests()) - before);
    }
    console.log(`requests a minute with 1, 10 and 50 pages on ${path}: ${rates.join(', ')}`);
    expect(Math.max(...rates)).toBeLessThanOrEqual(1.15 * Math.min(...rates));
    await expect(context.pages().at(-1)!.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live');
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

test(`memory over ${soakMinutes} minutes`, async ({ browser }) => {
  test.setTimeout((2 * soakMinutes + 5) * minute);
  subjects.push(await realSubject(), await largeSubject());
  const contexts = await Promise.all(subjects.map((subject) => signedInBrowser(browser, subject)));
  for (const [index, subject] of subjects.entries())
    for (const path of ['overview', 'streams']) await open(contexts[index]!, subject, path);
  const peaks = subjects.map((): number[] => []);
  console.log('minute, then the peak resident MiB in it with 30 and with 10,000 streams');
  for (let elapsed = 1; elapsed <= soakMinutes; elapsed += 1) {
    // A page also comes and goes every minute.
    const visitors = await Promise.all(subjects.map((subject, index) => open(contexts[index]!, subject, 'streams')));
    const samples = subjects.map((): number[] => []);
    for (let second = 0; second < 60; second += 1) {
      subjects.forEach(({ service }, index) => samples[index]!.push(residentMiB(service.pid)));
      await measureFor(1000);
    }
    await Promise.all(visitors.map((page) => page.close()));
    samples.forEach((values, index) => peaks[index]!.push(Math.max(...values)));
    console.log([elapsed, ...peaks.map((values) => values.at(-1)!)].map((n) => n.toFixed(0).padStart(6)).join(''));
  }
  for (const [index, values] of peaks.entries()) {
    const quarter = Math.ceil(values.length / 4);
    expect.soft(Math.max(...values)).toBeLessThanOrEqual(maxResidentMiB);
    // Steady: buffers have filled by half-time, so the last quarter needs no more than the one before.
    const [earlier, last] = [values.slice(-2 * quarter, -quarter), values.slice(-quarter)];
    expect.soft(median(last)).toBeLessThanOrEqual(1.05 * median(earlier));
    expect.soft(subjects[index]!.service.output()).not.toContain('Internal error');
  }
  await Promise.all(contexts.map((context) => context.close()));
});

async function open(context: BrowserContext, { service }: Subject, path: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${service.url}/#/c/C1/${path}`);
  await expect(page.locator('[data-state="live"][data-as-of]').first()).toBeVisible({ timeout: minute });
  return page;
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

function residentMiB(pid: number): number {
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) / 1024;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

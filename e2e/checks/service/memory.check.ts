import { execFileSync } from 'node:child_process';
import { setTimeout as measureFor } from 'node:timers/promises';
import { excessOf, report } from '#testing/bench-results.ts';
import { expect, test } from '#e2e/support/test.ts';
import { median } from './median.ts';
import { open, signedInBrowser } from './pages.ts';
import { largeSubject, realSubject, subjectsOfEachTest } from './subjects.ts';

const soakMinutes = Number(process.env['CONCLAVE_SOAK_MINUTES'] ?? 20);
const limit = { max: 300 };
const minute = 60_000;

const subjects = subjectsOfEachTest();

test(`memory over ${soakMinutes} minutes`, async ({ browser }) => {
  test.setTimeout((2 * soakMinutes + 5) * minute);
  subjects.push(await realSubject(), await largeSubject());
  const contexts = await Promise.all(subjects.map((subject) => signedInBrowser(browser, subject)));
  for (const [index, subject] of subjects.entries())
    for (const path of ['overview', 'streams']) await open(contexts[index]!, subject, path);
  const peaks = subjects.map((): number[] => []);
  console.log('minute, then the peak resident MiB in it with 30 and with 10,000 streams');
  const begun = performance.now();
  for (let elapsed = 1; elapsed <= soakMinutes; elapsed += 1) {
    // A page also comes and goes every minute.
    const visitors = await Promise.all(subjects.map((subject, index) => open(contexts[index]!, subject, 'streams')));
    const samples = subjects.map((): number[] => []);
    while (performance.now() < begun + elapsed * minute || samples[0]!.length === 0) {
      subjects.forEach(({ service }, index) => samples[index]!.push(residentMiB(service.pid)));
      await measureFor(1000);
    }
    await Promise.all(visitors.map((page) => page.close()));
    samples.forEach((values, index) => peaks[index]!.push(Math.max(...values)));
    console.log([elapsed, ...peaks.map((values) => values.at(-1)!)].map((n) => n.toFixed(0).padStart(6)).join(''));
  }
  for (const [index, values] of peaks.entries()) {
    const quarter = Math.ceil(values.length / 4);
    const name = `memory of the service, ${index === 0 ? '30' : '10,000'} streams`;
    expect.soft(excessOf(report(name, 'MiB', values, limit))).toBeNull();
    // Steady: buffers have filled by half-time, so the last quarter needs no more than the one before.
    const [earlier, last] = [values.slice(-2 * quarter, -quarter), values.slice(-quarter)];
    expect.soft(median(last)).toBeLessThanOrEqual(1.05 * median(earlier));
    expect.soft(subjects[index]!.service.output()).not.toContain('Internal error');
  }
  await Promise.all(contexts.map((context) => context.close()));
});

function residentMiB(pid: number): number {
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) / 1024;
}

import { excessOf, forWork, report } from '#testing/bench-results.ts';
import { expect, test } from '#e2e/support/test.ts';
import { timeFirstView } from './first-view.ts';
import { median } from './median.ts';
import { largeSubject, realSubject, subjectsOfEachTest } from './subjects.ts';

const limit = forWork({ median: 300 });

test.use({ trace: 'off' });
const subjects = subjectsOfEachTest();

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
      const took = views.map(({ sinceSocket }) => sinceSocket);
      expect.soft(excessOf(report(`first view: ${screen}, ${size} streams`, 'ms', took, limit))).toBeNull();
    }
  });
}

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, type Browser } from '@playwright/test';
import { approximate } from '#domain/base/count.ts';
import { openDemo, test, verdictOf } from '#e2e/support/demo.ts';
import { watchDemo } from './watch-demo.ts';

/** The slowest rules about consumers need 12 minutes, and the shop's streams keep their messages for 15. */
const minutes = Number(process.env['CONCLAVE_DEMO_MINUTES'] ?? 3);
const sampleMs = 5_000;
/** The report builder rests for 10 s, in which up to 135 messages arrive. The least busy consumer gets 30 a minute. */
const [maxBacklog, maxMeanGrowth] = [300, 60];

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
const mean = (numbers: readonly number[]) => Math.round(sum(numbers) / numbers.length);

async function expectHealthy(browser: Browser, output: string) {
  const page = await browser.newPage();
  await openDemo(page, output);
  await expect(verdictOf(page)).toHaveText('Healthy');
  await page.close();
}

for (const args of [[], ['--super'], ['--realistic'], ['--edge']])
  test(`${['npm start', ...args].join(' ')}: healthy and level while nobody touches it`, async ({ demo, browser }) => {
    test.setTimeout((minutes + 5) * 60_000);
    const output = await demo.start(...args);
    const { engine, incidents, everRaised } = await watchDemo(output);
    const [consumers, streams] = [engine.watch('consumers'), engine.watch('streams')];
    await expectHealthy(browser, output);

    const backlogs: number[] = [];
    const megabytes: string[] = [];
    for (let elapsed = 0; elapsed < minutes * 60_000; elapsed += sampleMs) {
      await sleep(sampleMs);
      backlogs.push(sum(consumers.rows().map(({ pending }) => approximate(pending ?? 0))));
      if (backlogs.length % 12 === 0)
        megabytes.push((sum(streams.rows().map(({ state }) => approximate(state?.bytes ?? 0))) / 1e6).toFixed(1));
    }
    const [first, last] = [mean(backlogs.slice(0, 12)), mean(backlogs.slice(-12))];
    const advice = incidents.rows().flatMap(({ id, severity }) => (severity === 'advice' ? [id] : []));
    console.log(`Unprocessed: ${first} in the first minute, ${last} in the last, ${Math.max(...backlogs)} at most`);
    console.log(`MB stored after each minute: ${megabytes.join(' ')}\nAdvice: ${advice.join(', ')}`);

    await expectHealthy(browser, output);
    expect(everRaised()).toEqual([]);
    expect(Math.max(...backlogs)).toBeLessThan(maxBacklog);
    expect(last - first).toBeLessThan(maxMeanGrowth);
    // A backlog is also level if nothing arrives.
    expect(Number(megabytes.at(-1))).toBeGreaterThan(0);
    expect(consumers.rows().filter(({ delivered }) => delivered.consumerSeq === 0)).toEqual([]);
    engine.close();
  });

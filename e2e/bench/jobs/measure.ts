import { rmSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { demoBuild, ensureBuild, serviceBuild } from '#scripts/setup/build.ts';
import { ensureChromium } from '#scripts/setup/chromium.ts';
import { cacheDirectory, root } from '#scripts/setup/run.ts';
import { formatted, percentile, report, reportRatio, type BenchResult } from '#scripts/test/bench-results.ts';
import { jobs, type Job } from './jobs.ts';
import { Lab } from './lab.ts';

export interface JobOptions {
  /** `small`, `large` or a count. Both sizes by default. */
  readonly size?: string;
  readonly rounds?: string;
  readonly body?: string;
  readonly text?: string;
  readonly 'page-only'?: boolean;
  readonly profile?: boolean;
}

/** Of the time for ten times the size. */
const maxGrowth = 12;
const profiles = `${cacheDirectory}/bench/profiles`;

/** The medians of one job at one size (ms), and the service's peak memory (MiB). */
interface Times {
  readonly conclave: number;
  readonly cli: number;
  readonly memory: number | null;
}

/** Times the named jobs, or all of them, and prints their table. Returns whether each was done. */
export async function measureJobs(names: readonly string[], options: JobOptions): Promise<boolean> {
  const { size, rounds = '3', body = '1024', text = 'fragile', 'page-only': isPageOnly = false, profile } = options;
  const unknown = names.find((name) => !Object.hasOwn(jobs, name));
  if (unknown !== undefined)
    throw new Error(`There is no job "${unknown}". There are: ${Object.keys(jobs).join(', ')}`);
  if (![rounds, body, size?.replace(/^(small|large)$/, '1') ?? '1'].every((number) => /^[1-9]\d*$/.test(number)))
    throw new Error('--rounds and --body take a whole number, and --size that or "small" or "large".');
  const chosen = Object.entries(jobs).filter(
    ([name, job]) => (names.length === 0 || names.includes(name)) && !(isPageOnly && job.needsService),
  );
  await Promise.all([demoBuild, serviceBuild].map(ensureBuild));
  process.env['CHROMIUM_PATH'] = (await ensureChromium()) ?? chromium.executablePath();
  // The browser is ended on exit, which a signal would skip.
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  if (profile) rmSync(profiles, { recursive: true, force: true });

  const measured = new Map<Job, Map<string, Times>>(chosen.map(([, job]) => [job, new Map()]));
  let isAllDone = true;
  for (const one of size === undefined ? ['small', 'large'] : [size]) {
    const countOf = ({ count }: Job) => ({ small: count / 10, large: count })[one] ?? Number(one);
    for (const [fill, alike] of Map.groupBy(chosen, ([, job]) => job.fill))
      for (const [count, sharing] of Map.groupBy(alike, ([, job]) => countOf(job))) {
        const settings = { count, bodyBytes: Number(body), text, isPageOnly, profiles: profile ? profiles : null };
        const lab = await Lab.start(settings);
        try {
          await fill(lab);
          for (const [name, job] of sharing) {
            const times = await timeJob(lab, name, job, Number(rounds));
            if (times === null) isAllDone = false;
            else measured.get(job)?.set(one, times);
          }
        } finally {
          await lab.dispose();
        }
      }
  }
  // Only the usual inputs are for the manual and have limits.
  const isUsual = options.body === undefined && options.text === undefined && !/\d/.test(size ?? '') && !profile;
  const rows = [...measured].map(([job, times]) => [job.title, rowOf(job, times, isPageOnly, isUsual)] as const);
  console.table(Object.fromEntries(rows));
  if (profile) console.log(`The CPU profiles are in ${profiles}.`);
  return isAllDone;
}

/** Alternates the CLI and Conclave. Returns `null` if either did not do the job. */
async function timeJob(lab: Lab, name: string, job: Job, rounds: number): Promise<Times | null> {
  const label = `${name} ${lab.settings.count}`;
  const times = { cli: [] as number[], conclave: [] as number[] };
  try {
    for (let round = 0; round < rounds; round += 1)
      for (const who of ['cli', 'conclave'] as const) {
        await job.reset?.(lab);
        times[who].push(await job[who](lab));
        await job.check?.(lab);
      }
  } catch (error) {
    console.error(`${label} failed:`, error);
    await lab.screenshot(`${root}/test-results/bench-${name}.png`).finally(() => lab.closeConclave());
    return null;
  }
  const list = (all: readonly number[]) => all.map((ms) => formatted(ms, 'ms')).join(', ');
  console.log(`${label}: Conclave ${list(times.conclave)}; CLI ${list(times.cli)}`);
  return { conclave: median(times.conclave), cli: median(times.cli), memory: await lab.closeConclave() };
}

const median = (values: readonly number[]) => percentile(values, 0.5);

/** Reports the job's cells in the manual's table. */
function rowOf(job: Job, times: ReadonlyMap<string, Times>, isPageOnly: boolean, isUsual: boolean) {
  const row: Record<string, string> = {};
  const cell = (column: string, value: number | null, unit: BenchResult['unit'], limit?: number) => {
    if (value === null) return;
    row[column] = formatted(value, unit);
    const name = `${job.title}, ${column}${isPageOnly ? ' in page-only mode' : ''}`;
    if (!isUsual) return;
    if (limit === undefined || isPageOnly) report(name, unit, [value]);
    else reportRatio(name, [value], limit);
  };
  for (const [size, { conclave, cli, memory }] of times) {
    const prefix = size === 'small' ? 'small ' : '';
    cell(`${prefix}time`, conclave, 'ms');
    cell(`${prefix}CLI`, cli, 'ms');
    cell(`${prefix}ratio`, conclave / cli, '', size === 'large' ? job.limit : undefined);
    cell(`${prefix}memory`, memory, 'MiB');
  }
  const [small, large] = [times.get('small'), times.get('large')];
  if (small && large) cell('growth', large.conclave / small.conclave, '', maxGrowth);
  return row;
}

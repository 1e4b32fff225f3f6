// @ts-check
import { writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { cacheDirectory } from '../setup/run.mjs';

/** How many of the slowest files are printed. The report lists all. */
const printed = 15;

/** Of the whole machine: the time of a browser's helper processes never reaches their ancestors. */
const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);

/** @returns {() => number} the CPU minutes since then */
export function startCpuMeter() {
  const atStart = busyMs();
  return () => (busyMs() - atStart) / 60_000;
}

const cpuMinutes = startCpuMeter();

/**
 * Prints where a run spent its time, slowest files first, and saves the full table in `.cache/reports/costs.tsv`.
 * @param {readonly (import('./report.mjs').FileReport & { suite: string })[]} files
 */
export function printCosts(files) {
  const rows = files
    .toSorted((a, b) => b.wallSeconds - a.wallSeconds)
    .map(({ file, suite, passed, failed, wallSeconds, cpuSeconds }) => [
      wallSeconds.toFixed(1),
      cpuSeconds?.toFixed(1) ?? 'unknown',
      String(passed + failed),
      file,
      suite,
    ]);
  const head = ['wall s', 'CPU s', 'tests', 'file', 'suite'];
  writeFileSync(`${cacheDirectory}/reports/costs.tsv`, [head, ...rows].map((row) => `${row.join('\t')}\n`).join(''));
  console.log(`\nWhere the time went (all files: .cache/reports/costs.tsv)`);
  for (const [wall = '', cpu = '', tests = '', file = ''] of [head, ...rows.slice(0, printed)])
    console.log(`${wall.padStart(8)} ${cpu.padStart(8)} ${tests.padStart(6)}  ${file}`);
  console.log(
    `${(process.uptime() / 60).toFixed(1)} minutes, ${cpuMinutes().toFixed(1)} CPU minutes on this machine; ` +
      `${availableParallelism()} cores, load ${loadavg()[1]?.toFixed(1)} over the last five minutes`,
  );
}

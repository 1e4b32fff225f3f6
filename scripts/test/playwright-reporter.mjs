// @ts-check
import { relative } from 'node:path';
import { root } from '../setup/run.mjs';
import { lastSteps } from './last-steps.mjs';
import { writeReport } from './report.mjs';

/** Writes the report of `report.mjs` for browser tests, and prints where each test that timed out was. */
export default class PlaywrightReporter {
  /** @type {Map<string, import('./report.mjs').FileReport>} */
  #files = new Map();
  #errors = 0;
  /** @type {string[]} */
  #timeouts = [];

  onError() {
    this.#errors += 1;
  }

  /**
   * @param {import('@playwright/test/reporter').TestCase} test
   * @param {import('@playwright/test/reporter').TestResult} result
   */
  onTestEnd(test, result) {
    const name = relative(root, test.location.file);
    const file = this.#files.get(name) ?? { file: name, passed: 0, failed: 0, skipped: 0, wallSeconds: 0 };
    this.#files.set(name, file);
    if (result.status === 'skipped') file.skipped += 1;
    else if (test.ok()) file.passed += 1;
    else file.failed += 1;
    if (result.status === 'timedOut')
      this.#timeouts.push([`Last steps before "${test.title}" timed out:`, ...lastSteps(result)].join('\n  '));
    file.wallSeconds += result.duration / 1000;
    const cpu = result.annotations.find(({ type }) => type === 'cpuSeconds')?.description;
    if (cpu !== undefined) file.cpuSeconds = (file.cpuSeconds ?? 0) + Number(cpu);
  }

  onEnd() {
    for (const timeout of this.#timeouts) console.log(timeout);
    writeReport({ files: [...this.#files.values()], errors: this.#errors });
  }
}

// @ts-check
import { readReport } from './report.mjs';

/** Counts a run's checks and prints each result as it arrives. */
export class Tally {
  passed = 0;
  failed = 0;
  /** @type {(import('./report.mjs').FileReport & { suite: string })[]} */
  files = [];

  /**
   * One check that passes or fails as a whole.
   * @param {string} name
   * @param {() => Promise<string | undefined | void>} body throws to fail; may return a remark
   */
  async step(name, body) {
    const took = stopwatch();
    try {
      const remark = await body();
      this.passed += 1;
      console.log(`ok      ${name} (${took()})${remark ? ` ${remark}` : ''}`);
    } catch (error) {
      this.failed += 1;
      console.log(`FAILED  ${name} (${took()})\n${messageOf(error)}`);
    }
  }

  /**
   * Runs a test runner that keeps its own counts. A runner that finds no tests counts as failed.
   * @param {string} name
   * @param {() => Promise<{ code: number, report: string, output: string }>} body
   */
  async suite(name, body) {
    const took = stopwatch();
    const { code, report, output } = await body();
    const { files, errors } = readReport(report);
    /** @param {'passed' | 'failed' | 'skipped'} what */
    const sum = (what) => files.reduce((total, file) => total + file[what], 0);
    const passed = sum('passed');
    const skipped = sum('skipped');
    const failed = sum('failed') + errors || (code !== 0 || passed === 0 ? 1 : 0);
    this.passed += passed;
    this.failed += failed;
    this.files.push(...files.map((file) => ({ ...file, suite: name })));
    const counts = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
    console.log(`${failed > 0 ? 'FAILED' : 'ok    '}  ${name} (${took()}) ${counts}`);
    if (failed > 0) console.log(output);
  }
}

/** @returns {() => string} the seconds since then */
function stopwatch() {
  const started = Date.now();
  return () => `${((Date.now() - started) / 1000).toFixed(1)} s`;
}

/** @param {unknown} error */
function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

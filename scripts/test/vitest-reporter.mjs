// @ts-check
import { writeReport } from './report.mjs';

/** Writes the report of `report.mjs` for unit tests. */
export default class VitestReporter {
  /**
   * @param {ReadonlyArray<import('vitest/node').TestModule>} modules
   * @param {ReadonlyArray<unknown>} errors outside of any test
   */
  onTestRunEnd(modules, errors) {
    const files = modules.map((module) => {
      const { duration, collectDuration, setupDuration, prepareDuration, environmentSetupDuration } =
        module.diagnostic();
      const states = [...module.children.allTests()].map((test) => test.result().state);
      const failed = states.filter((state) => state === 'failed').length;
      return {
        file: module.relativeModuleId,
        passed: states.filter((state) => state === 'passed').length,
        // A file that fails to load has no failed test.
        failed: module.ok() ? failed : Math.max(1, failed),
        skipped: states.filter((state) => state === 'skipped').length,
        wallSeconds: (duration + collectDuration + setupDuration + prepareDuration + environmentSetupDuration) / 1000,
        cpuSeconds: /** @type {{ cpuSeconds?: number }} */ (module.meta()).cpuSeconds,
      };
    });
    writeReport({ files, errors: errors.length });
  }
}

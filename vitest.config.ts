import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const cores = availableParallelism();

export const common = {
  maxWorkers: cores,
  // Models are short-lived garbage. Node's own `localStorage` would hide that of jsdom.
  execArgv: ['--max-semi-space-size=64', '--no-experimental-webstorage'],
  // A last resort: waits have their own timeouts, up to 30 s, with more specific errors.
  testTimeout: 60_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 30_000 } },
  setupFiles: ['scripts/test/vitest-file.ts'],
};

const onServers = ['**/*.{real,streaming}.test.ts'];
/** Tests that run the engine, the rules or a script against a simulated cluster, which takes minutes in all. */
const simulated = [
  'src/{collect,commands,engine,service,transport}/**/*.test.ts',
  'src/domain/{actions,cluster}/**/*.test.ts',
  'scripts/**/*.test.ts',
];
const wholeConsole = 'src/**/console*.test.tsx';

/** What `npm test` (`unit`) and CI run. The projects of `npm run verify` are in `vitest.verify.config.ts`. */
export default defineConfig({
  test: {
    ...common,
    // Most code runs too briefly for inlining to pay.
    execArgv: [...common.execArgv, '--no-turbo-inlining'],
    reporters: ['minimal'],
    // Test files clean up after themselves: isolating them would cost a second each.
    isolate: false,
    projects: [
      { extends: true, test: { name: 'unit', include: ['src/**/*.test.ts'], exclude: [...onServers, ...simulated] } },
      // The slowest property takes two minutes on a busy machine.
      { extends: true, test: { name: 'simulated', include: simulated, exclude: onServers, testTimeout: 300_000 } },
      // Separate, because a process that switches between DOM and Node environments reloads every module.
      { extends: true, test: { name: 'components', include: ['src/**/*.test.tsx'], exclude: [wholeConsole] } },
      // Separate, because the whole console leaves its stand-ins for a browser in the document.
      { extends: true, test: { name: 'console', include: [wholeConsole] } },
      {
        extends: true,
        test: {
          name: 'real',
          include: ['{src,scripts}/**/*.real.test.ts'],
          exclude: ['**/*.{crashes,verify}.real.test.ts'],
          globalSetup: 'scripts/test/newest-server.ts',
          // These mostly wait for elections and polls. With more workers, busy Raft groups lose their leaders.
          maxWorkers: cores + 1,
          // After the others: servers that are short of CPU hold elections that no test has asked for.
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});

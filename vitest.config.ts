import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { fullySupported } from './scripts/nats-server/lines.ts';
import { dearUnitTests } from './scripts/test/dear-tests.ts';
import { size } from './scripts/test/sizes.ts';

const real = '{src,scripts}/**/*.real.test.{ts,mjs}';
const wholeConsole = 'src/**/console*.test.tsx';
const streaming = '{src,scripts}/**/*.streaming.test.{ts,mjs}';
/** Only for `npm run verify`. */
const seldom = size === 'verify' ? [] : ['**/*.verify.real.test.{ts,mjs}'];
const dear = size === 'quick' ? dearUnitTests() : [];
/** Newer versions of Node have a `localStorage` of their own, which would hide that of jsdom. */
const noWebStorage = ['--no-experimental-webstorage'].filter((flag) => process.allowedNodeEnvironmentFlags.has(flag));
const cores = availableParallelism();

/** Test files clean up after themselves: isolating them would cost a second each. */
const shared = { isolate: false, pool: 'forks' } as const;

/** When several projects are chosen, one with its own number of workers runs by itself, in its turn after the others. */
const alone = (turn: number, maxWorkers: number) => ({ maxWorkers, sequence: { groupOrder: turn } });

export default defineConfig({
  test: {
    environment: 'node',
    maxWorkers: cores,
    // Models are short-lived garbage, and most code runs too briefly for inlining to pay. Each saves a tenth of the CPU time.
    execArgv: ['--max-semi-space-size=64', ...(size === 'verify' ? [] : ['--no-turbo-inlining']), ...noWebStorage],
    // A last resort: waits have their own timeouts, up to 30 s, with more specific errors.
    testTimeout: 60_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
    setupFiles: ['scripts/test/vitest-file.ts'],
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['src/**/*.test.ts', 'scripts/**/*.test.ts'],
          exclude: [...configDefaults.exclude, real, streaming, ...dear],
          // The slowest property takes two minutes on a busy machine, and ten times that in `npm run verify properties`.
          testTimeout: process.env['CONCLAVE_SEARCH'] ? 3_000_000 : 300_000,
          ...shared,
        },
      },
      // Separate, because a process that switches between DOM and Node environments reloads every module.
      {
        extends: true,
        test: { name: 'components', include: ['src/**/*.test.tsx'], exclude: [wholeConsole, ...dear], ...shared },
      },
      // Separate, because the whole console leaves its stand-ins for a browser in the document.
      { extends: true, test: { name: 'console', include: [wholeConsole], exclude: dear, ...shared } },
      // `npm run verify findings`: real failures, each of which takes up to minutes to be found.
      { extends: true, test: { name: 'findings', include: ['src/**/*.findings.ts'], ...alone(2, cores + 1) } },
      // `npm run verify workloads`: applications that know what became of their messages.
      { extends: true, test: { name: 'workloads', include: ['src/**/*.workloads.ts'], maxConcurrency: 50 } },
      // `npm run verify plans`: generated actions, with a process for each release line.
      ...fullySupported.map((line) => ({
        extends: true as const,
        test: { name: `plans-${line}`, include: ['src/**/*.plans.ts'], env: { CONCLAVE_PLAN_LINE: line } },
      })),
      // `npm run verify repairs`: each repair guide, followed on real servers.
      { extends: true, test: { name: 'repairs', include: ['src/**/*.repairs.ts'] } },
      // `npm run verify streaming`: these need nats-streaming-server, which takes Go to build. They print times.
      { extends: true, test: { name: 'streaming', include: [streaming], ...alone(3, 1), testTimeout: 120_000 } },
      // These mostly wait for elections and polls. With more workers, busy Raft groups lose their leaders.
      {
        extends: true,
        test: {
          name: 'real',
          include: [real],
          exclude: [...configDefaults.exclude, ...seldom],
          ...shared,
          ...alone(1, cores + 1),
        },
      },
    ],
  },
});

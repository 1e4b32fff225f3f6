import { globSync, readFileSync } from 'node:fs';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { fullySupported, olderLines } from './scripts/nats-server/lines.ts';
import { common } from './vitest.config.ts';

const everyServer = 'scripts/test/every-server.ts';
const underTraffic = 'src/testing/{handovers,resend}/*.crashes.real.test.ts';
const mostlyWaiting = { globalSetup: everyServer, isolate: false, maxWorkers: 3, sequence: { groupOrder: 1 } };
/** Loading the other files only to skip their tests would take as long as the properties. */
const withProperties = globSync('src/**/*.test.{ts,tsx}', { cwd: import.meta.dirname }).filter((file) =>
  readFileSync(`${import.meta.dirname}/${file}`, 'utf8').includes('#testing/property.ts'),
);

/** `npm run verify NAME` runs the project `NAME`, and any that are called `NAME/…`. */
export const projects = [
  // Generated actions under traffic and crashes, with a process for each release line.
  ...fullySupported.map((line) => ({
    name: `plans/${line}`,
    include: ['src/**/*.plans.ts'],
    globalSetup: everyServer,
    env: { CONCLAVE_PLAN_LINE: line },
  })),

  // Long actions while servers or the service are killed, and while disks are full or damaged.
  {
    name: 'crashes',
    include: ['src/**/*.crashes.real.test.ts'],
    exclude: [underTraffic],
    ...mostlyWaiting,
  },
  // The applications of one of these keep two cores busy.
  {
    name: 'crashes/under-traffic',
    include: [underTraffic],
    globalSetup: [everyServer, 'scripts/test/service.ts'],
    maxWorkers: 1,
    sequence: { groupOrder: 2 },
  },

  // The tests of CI on real servers, with the older release lines that they name.
  {
    name: 'older-servers',
    include: ['{src,scripts}/**/*.real.test.ts'],
    exclude: ['**/*.{crashes,verify}.real.test.ts'],
    testNamePattern: new RegExp(`\\b(${olderLines.map((line) => RegExp.escape(line)).join('|')})\\b`),
    ...mostlyWaiting,
  },
  // Those that are too slow for CI, on the newest line too.
  {
    name: 'older-servers/slow',
    include: ['{src,scripts}/**/*.verify.real.test.ts'],
    ...mostlyWaiting,
  },

  // Every property, on new random cases. `test.prop` puts its seed into the name.
  {
    name: 'properties',
    include: withProperties,
    exclude: ['**/*.{real,streaming}.test.ts', '**/console*.test.tsx'],
    testNamePattern: /\(with seed=/,
    isolate: false,
    testTimeout: 300_000,
  },

  // Real failures raise their findings, and the guides repair them.
  {
    name: 'findings',
    include: ['src/**/*.findings.ts'],
    globalSetup: everyServer,
    // They mostly wait for elections and for rules.
    maxWorkers: 8,
  },

  // Applications that know what became of their messages.
  {
    name: 'workloads',
    include: ['src/**/*.workloads.ts'],
    globalSetup: everyServer,
    // They mostly wait, so all run at once.
    maxWorkers: 4,
    maxConcurrency: 50,
  },

  // Applications compare a converted, failed over or restored stream with one that was left alone.
  { name: 'twins', include: ['src/**/*.twins.ts'], globalSetup: everyServer, maxConcurrency: 8 },

  // NATS Streaming and the move to JetStream.
  {
    name: 'streaming',
    include: ['src/**/*.streaming.test.ts'],
    globalSetup: [everyServer, 'scripts/test/streaming-server.ts'],
    maxWorkers: 4,
    testTimeout: 120_000,
  },

  // Exported commands, files and backups against the nats CLI.
  {
    name: 'nats-cli',
    include: ['src/**/*.cli.ts'],
    globalSetup: [everyServer, 'scripts/test/nats-cli.ts'],
    maxWorkers: 4,
  },
] satisfies (TestProjectInlineConfiguration['test'] & { testNamePattern?: RegExp })[];

export default defineConfig({
  test: {
    ...common,
    env: { CONCLAVE_SUITE: 'verify' },
    projects: projects.map((test) => ({ extends: true, test })),
  },
});

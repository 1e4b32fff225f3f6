import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { fullySupported } from './scripts/nats-server/lines.ts';
import { common } from './vitest.config.ts';

const everyServer = 'scripts/test/every-server.ts';

/** `npm run verify NAME` runs the project `NAME`, and any that are called `NAME/…`. */
export const projects = [
  // Generated actions under traffic and crashes, with a process for each release line.
  ...fullySupported.map((line) => ({
    name: `plans/${line}`,
    include: ['src/**/*.plans.ts'],
    globalSetup: everyServer,
    env: { CONCLAVE_PLAN_LINE: line },
  })),

  // Long actions while servers or the service are killed.
  {
    name: 'crashes',
    include: ['src/testing/{handovers,resend,verification}/*.verify.real.test.ts'],
    globalSetup: [everyServer, 'scripts/test/service.ts'],
  },

  // The tests on real servers, with their older release lines.
  {
    name: 'older-servers',
    include: ['{src,scripts}/**/*.real.test.ts'],
    globalSetup: everyServer,
  },

  // Every property, on new random cases.
  {
    name: 'properties',
    include: ['src/**/*.test.ts'],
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

  // NATS Streaming and the move to JetStream.
  {
    name: 'streaming',
    include: ['{src,scripts}/**/*.streaming.test.ts'],
    globalSetup: everyServer,
    testTimeout: 120_000,
  },

  // Exported commands, files and backups against the nats CLI.
  {
    name: 'nats-cli',
    include: ['src/**/*.cli.ts'],
    globalSetup: everyServer,
  },
] satisfies TestProjectInlineConfiguration['test'][];

export default defineConfig({
  test: {
    ...common,
    env: { CONCLAVE_SUITE: 'verify' },
    projects: projects.map((test) => ({ extends: true, test })),
  },
});

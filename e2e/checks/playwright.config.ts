import { defineConfig, type Project } from '@playwright/test';
import base from '../../playwright.config.ts';

/** The checks in the folder of that name. */
const folder = (name: string, workers: number) => ({ name, testDir: name, testMatch: '**/*.check.ts', workers });

/** `npm run verify NAME` runs the project `NAME`, and any that are called `NAME/…`. */
export const projects = [
  // The browser tests that are too long for CI. Many wait for servers, hence more workers than cores.
  {
    name: 'screens',
    testDir: '..',
    testMatch: '**/*.e2e.ts',
    // `access` runs every case of a frame.
    testIgnore: '**/service-embed.e2e.ts',
    grep: /@verify/,
    workers: 3,
    timeout: 240_000,
  },

  // Rights, tenants, frames and markup.
  folder('access', 2),

  // The main journey in Firefox and WebKit.
  folder('other-browsers', 1),

  // What the pages, walls and scripts say and do while servers, disks and links fail.
  { ...folder('outages', 5), fullyParallel: true },

  // A service, a console and a wall under traffic: no false alarm, and no growing memory.
  folder('soak', 1),

  // Single sign-on at real identity providers.
  folder('keycloak', 3),

  // The package, the image, the chart, Prometheus and Alertmanager.
  folder('deploy', 3),

  // NATS Streaming and the move to JetStream.
  folder('streaming', 2),

  // The pages and commands beside the nats CLI.
  folder('nats-cli', 5),
] satisfies Project[];

export default defineConfig({ ...base, testDir: '.', grepInvert: [], workers: 5, timeout: 1_200_000, projects });

import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['src/**/*.bench.ts'],
    globalSetup: ['scripts/test/newest-server.ts', 'scripts/test/service.ts'],
    testTimeout: 120_000,
    maxWorkers: 1,
  },
});

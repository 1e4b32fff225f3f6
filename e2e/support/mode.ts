import { test } from '@playwright/test';

/** Whether the running test reaches its cluster through the Conclave service. See `playwright.config.ts`. */
export const isServiceMode = () => test.info().project.metadata['mode'] === 'service';

/** Details of a test that does not run through the service. */
export const pageOnly = (reason: string, ...tags: readonly string[]) => ({
  tag: ['@page-only', ...tags],
  annotation: { type: 'page-only', description: reason },
});

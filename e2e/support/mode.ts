import { test } from '@playwright/test';
import { ownerGrant } from '#service/access/grant.ts';

/** Whether the running test reaches its cluster through the Conclave service. See `playwright.config.ts`. */
export const isServiceMode = () => test.info().project.metadata['mode'] === 'service';

/** Who is named for what a test does: the person who runs the service, or else the NATS user. */
export const actorName = () => (isServiceMode() ? ownerGrant().name : 'admin');

/** Details of a test that does not run through the service. */
export const pageOnly = (reason: string, ...tags: readonly string[]) => ({
  tag: ['@page-only', ...tags],
  annotation: { type: 'page-only', description: reason },
});

import type { Locator, Page } from '@playwright/test';
import type { ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import type { TestService } from '#e2e/support/service.ts';
import type { Witness } from './witness.ts';

export type Search = Readonly<Record<string, string>>;

export const routeOf = (path: readonly string[], search: Search = {}) =>
  `${path.map(encodeURIComponent).join('/')}?${String(new URLSearchParams(search))}`;

/** An administrator's console, with a cluster that has all of `texts` in it. */
export interface Visit {
  readonly page: Page;
  readonly main: Locator;
  readonly go: (path: readonly string[], search?: Search) => Promise<void>;
  readonly witness: Witness;
  readonly texts: readonly string[];
  readonly service: TestService;
  readonly server: ScriptedServer;
}

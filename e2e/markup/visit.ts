import type { Locator, Page } from '@playwright/test';
import type { ScriptedServer } from '../../src/testing/scripted-server/scripted-server';
import type { TestService } from '../support/service';
import type { Witness } from './witness';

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

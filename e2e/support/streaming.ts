import type { Page } from '@playwright/test';
import { pageAccess, pageAddress, serviceAccess } from '#scripts/streaming/access.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';
import { openDemo, waitForOverview } from './console.ts';
import { sharedService, type TestService } from './service.ts';
import { startWorld, type World, type WorldOptions } from './world.ts';

export type ConsoleMode = 'page' | 'service';

export interface StreamingConsoleOptions {
  readonly mode: ConsoleMode;
  /** By the name under which the console shows them. */
  readonly systems: Readonly<Record<string, StreamingServers>>;
  /** Replaces parts of every system's address, for a wrong cluster ID or a closed monitoring port. */
  readonly address?: { readonly clusterId?: string | null; readonly monitors?: readonly string[] };
  /** `false`: in page-only mode, `config.json` only offers the systems, and the test enters their user. */
  readonly isSignedIn?: boolean;
}

/** An empty JetStream cluster of three servers to move to. */
export function startMoveTarget(options: WorldOptions = {}): Promise<World> {
  return startWorld({ names: ['n1', 'n2', 'n3'], fill: false, ...options });
}

/**
 * Signs in as the administrator, with a user of the account APP and of each system, and stays on the overview.
 * @returns the service, which all pages of the test share; `null` in page-only mode
 */
export async function openStreamingConsole(
  page: Page,
  world: World,
  { mode, systems, address, isSignedIn = true }: StreamingConsoleOptions,
): Promise<TestService | null> {
  const named = Object.entries(systems);
  const accounts = [world.cluster.logins.app];
  if (mode === 'service') {
    const streaming = named.map(([name, system]) => ({ ...serviceAccess(name, system), ...address }));
    const service = await sharedService({ ...world.serviceOptions('admin'), accounts, streaming });
    await page.goto(service.address);
    await waitForOverview(page);
    return service;
  }
  world.setConfig({ streaming: named.map(([name, system]) => ({ ...pageAddress(name, system), ...address })) });
  const streaming = isSignedIn ? named.map(([name, system]) => ({ ...pageAccess(name, system), ...address })) : [];
  world.setDemoExtras({ accounts, streaming });
  await openDemo(page, world);
  return null;
}

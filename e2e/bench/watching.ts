import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as measureFor } from 'node:timers/promises';
import { expect, type Browser, type Page } from '@playwright/test';
import { serveCluster, type ClusterService } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { goTo, waitForOverview } from '#e2e/support/console.ts';
import { clientUrl } from '#e2e/support/service.ts';
import type { Cluster } from '#e2e/support/world.ts';
import { peakMiB } from './peak-memory.ts';

let started = 0;

/** A service whose cost is measured. It is the only one on its server, which counts its bytes. Linux only. */
export class Watching {
  private constructor(
    readonly service: ClusterService,
    private readonly monitorUrl: string,
  ) {}

  static async start(cluster: Cluster, index = 0, args: readonly string[] = []): Promise<Watching> {
    const server = cluster.servers[index]!;
    started += 1;
    const folder = join(cluster.dir, `service-${started}`);
    const options = { folder, urls: [clientUrl(server)], login: cluster.logins.admin, pages: demoBuild.directory };
    return new Watching(await serveCluster({ ...options, args }), server.monitorUrl);
  }

  get peakMiB(): number {
    return peakMiB(this.service.pid);
  }

  /** Opens a page once all consumers are read. */
  async open(browser: Browser, path = 'overview'): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(this.service.address);
    await waitForOverview(page);
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', /ok|warn/, { timeout: 120_000 });
    await expect(page.getByText('Consumers are loading')).toBeHidden({ timeout: 120_000 });
    await goTo(page, path);
    return page;
  }

  /** CPU seconds and KiB from the cluster, for each minute of a time or of a function. */
  async cost(during: number | (() => Promise<unknown>)): Promise<{ cpu: number; kib: number }> {
    const before = await this.#totals();
    await (typeof during === 'number' ? measureFor(during) : during());
    const after = await this.#totals();
    const minutes = (after.at - before.at) / 60_000;
    return { cpu: (after.cpu - before.cpu) / minutes, kib: (after.kib - before.kib) / minutes };
  }

  async #totals() {
    const response = await fetch(`${this.monitorUrl}/connz?acc=${encodeURIComponent('$SYS')}`);
    const { connections } = (await response.json()) as { connections: { name?: string; out_bytes: number }[] };
    const [user, system] = readFileSync(`/proc/${this.service.pid}/stat`, 'utf8').split(' ').slice(13, 15);
    const kib = connections.find(({ name }) => name === 'conclave')!.out_bytes / 1024;
    return { at: performance.now(), cpu: (Number(user) + Number(system)) / 100, kib };
  }
}

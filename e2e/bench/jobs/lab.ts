import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type Locator, type Page } from '@playwright/test';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { waitFor, within } from '#scripts/cluster/wait.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { serveCluster, type ClusterService } from '#scripts/service/for-cluster.ts';
import { demoBuild, serviceProgram } from '#scripts/setup/build.ts';
import { chooseRole, goTo, waitForOverview } from '#e2e/support/console.ts';
import { clientUrl } from '#e2e/support/service.ts';
import { startWorld, type Cluster, type World } from '#e2e/support/world.ts';
import { peakMiB } from '../peak-memory.ts';
import { openUnwatched, type UnwatchedPage } from '../unwatched-page.ts';

export interface Settings {
  /** Of messages, keys, streams or megabytes. */
  readonly count: number;
  readonly bodyBytes: number;
  /** What a search looks for. */
  readonly text: string;
  readonly isPageOnly: boolean;
  /** The folder for CPU profiles of Conclave's processes. */
  readonly profiles: string | null;
}

export interface Click {
  readonly path: string;
  /** Fills in the page, and returns what is to be clicked. */
  readonly prepare: (page: Page) => Locator | Promise<Locator>;
}

/** Far more than any job takes (ms). */
export const patient = { timeout: 120_000 };

/** The attributes of an element whose work has ended, well or not. */
export const ended = '[data-state]:not([data-state="plan"], [data-state="starting"], [data-state="running"])';

/** Three servers, and the ways to have Conclave or the CLI work on them. Each of those returns its time (ms). */
export class Lab {
  readonly settings: Settings;
  readonly cluster: Cluster;
  readonly app: NatsConnection;
  /** On disk. Commands run in it. */
  readonly folder = mkdtempSync(join(tmpdir(), 'conclave-bench-'));
  readonly #world: World;
  readonly #env: NodeJS.ProcessEnv;
  #service: ClusterService | null = null;
  #page: UnwatchedPage | null = null;

  static async start(settings: Settings): Promise<Lab> {
    const { path } = await ensureNatsCli();
    const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
    const { servers, logins } = world.cluster;
    const app = await connect({ servers: servers.map(clientUrl), user: logins.app.user, pass: logins.app.password });
    return new Lab(settings, world, app, path);
  }

  private constructor(settings: Settings, world: World, app: NatsConnection, cli: string) {
    this.settings = settings;
    this.cluster = world.cluster;
    this.app = app;
    this.#world = world;
    world.setDemoExtras({ accounts: [world.cluster.logins.app] });
    const PATH = `${dirname(cli)}:${process.env['PATH']}`;
    this.#env = { PATH, HOME: this.folder, NATS_URL: this.cluster.servers.map(clientUrl).join() };
  }

  file(name: string): string {
    return join(this.folder, name);
  }

  /** Runs a shell's command as a user of the account, or as another one. */
  async shell(command: string, prints = /^/, login = this.cluster.logins.app): Promise<number> {
    const env = { ...this.#env, NATS_USER: login.user, NATS_PASSWORD: login.password, TEXT: this.settings.text };
    const options = { ...patient, env, cwd: this.folder, maxBuffer: Infinity };
    const startedAt = performance.now();
    const { stdout } = await promisify(execFile)('sh', ['-ec', command], options);
    const ms = performance.now() - startedAt;
    expect(stdout).toMatch(prints);
    return ms;
  }

  /** Runs the `conclave` program as a user of the system account. */
  conclave(args: string, prints?: RegExp): Promise<number> {
    const command = `NODE_OPTIONS='${this.#nodeOptions}' '${process.execPath}' '${serviceProgram}' ${args}`;
    return this.shell(command, prints, this.cluster.logins.admin);
  }

  /** Starts the service, unless it runs. */
  async service(...args: readonly string[]): Promise<ClusterService> {
    return (this.#service ??= await serveCluster({
      ...this.#world.serviceOptions('admin'),
      pages: demoBuild.directory,
      folder: mkdtempSync(this.file('service-')),
      accounts: [this.cluster.logins.app],
      args,
      env: { NODE_OPTIONS: this.#nodeOptions },
    }));
  }

  /** From the click until there is a new element that matches `until`, which must then show the text. */
  async click(click: Click & { readonly until: string; readonly shows: string | RegExp }): Promise<number> {
    const page = await this.#open(click);
    const startedAt = performance.now();
    const shown = await within(page.run(pressUntil, click.until), { what: click.until, timeoutMs: patient.timeout });
    const ms = performance.now() - startedAt;
    expect(shown).toMatch(click.shows);
    return ms;
  }

  /** From the click until the browser has saved a file, which is then the folder's `saved`. */
  async download(click: Click): Promise<number> {
    const page = await this.#open(click);
    const startedAt = performance.now();
    await page.run(press);
    // Chromium reserves the name with an empty file, before it moves the download there.
    const isWhole = (name: string) => !/^\.|\.crdownload$/.test(name) && statSync(join(page.downloads, name)).size > 0;
    const saved = () => readdirSync(page.downloads).find(isWhole);
    const name = await waitFor(saved, { what: 'the file', timeoutMs: patient.timeout, intervalMs: 5 });
    const ms = performance.now() - startedAt;
    renameSync(join(page.downloads, name), this.file('saved'));
    return ms;
  }

  async screenshot(path: string): Promise<void> {
    await this.#page?.watch((page) => page.screenshot({ path }));
  }

  /** Ends the browser and the service, and returns the service's peak memory (MiB) where that is known. */
  async closeConclave(): Promise<number | null> {
    const [page, service] = [this.#page, this.#service];
    this.#page = this.#service = null;
    const peak = service !== null && process.platform === 'linux' ? peakMiB(service.pid) : null;
    await page?.close();
    await service?.stop();
    return peak;
  }

  async dispose(): Promise<void> {
    await this.app.close();
    await this.#world.dispose();
    rmSync(this.folder, { recursive: true });
  }

  get #nodeOptions(): string {
    const { profiles } = this.settings;
    return profiles === null ? '' : `--cpu-prof --cpu-prof-dir="${profiles}"`;
  }

  /** Loads the page anew, so that nothing is left of the round before. */
  async #open({ path, prepare }: Click): Promise<UnwatchedPage> {
    const { isPageOnly } = this.settings;
    const address = isPageOnly ? this.#world.demoUrl : (await this.service()).address;
    const opened = (this.#page ??= await openUnwatched((page) => page.title()));
    await opened.watch(async (page) => {
      await page.goto('about:blank');
      await page.goto(address);
      await (isPageOnly ? chooseRole(page, 'admin') : waitForOverview(page));
      await goTo(page, path);
      const target = await prepare(page);
      // A restore is refused in the servers' first minute.
      await expect(target).toBeEnabled(patient);
      await target.evaluate((element) => element.setAttribute('data-timed', ''));
    });
    return opened;
  }
}

/** Runs in the page. */
function press(): void {
  document.querySelector<HTMLElement>('[data-timed]')!.click();
}

/** Runs in the page. */
function pressUntil(until: string): Promise<string> {
  const earlier = document.querySelector(until);
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      const found = document.querySelector<HTMLElement>(until);
      if (found === null || found === earlier) return;
      observer.disconnect();
      resolve(found.innerText);
    });
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    document.querySelector<HTMLElement>('[data-timed]')!.click();
  });
}

import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { goTo, waitForOverview } from '#e2e/support/console.ts';
import { addFilter } from '#e2e/support/messages.ts';
import { clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { fillBigStream, messages } from './big-stream.ts';
import { openUnwatched, type UnwatchedPage } from './unwatched-page.ts';

let world: World;
/** The client port of the stream's server, which the CLI and the service use. */
let url: string;
test.beforeAll(async () => {
  // Its first use builds it, which must not count as its time.
  await ensureNatsCli();
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const leader = await fillBigStream(world);
  const server = world.cluster.servers.find(({ name }) => name === leader)!;
  url = clientUrl(server);
});
let opened: UnwatchedPage | null = null;
test.afterEach(async () => {
  await opened?.close();
  opened = null;
  await stopServices();
});
test.afterAll(() => world.dispose());

async function nats(command: string): Promise<string> {
  const { path } = await ensureNatsCli();
  const { user, password } = world.cluster.logins.app;
  const env = { ...process.env, NATS_USER: user, NATS_PASSWORD: password };
  const args = `--no-context -s ${url} bench js ${command} --stream BIG --no-progress`.split(' ');
  return (await promisify(execFile)(path, args, { env })).stdout;
}

async function openSearch(): Promise<UnwatchedPage> {
  const { address } = await startService({
    ...world.serviceOptions('admin'),
    urls: [url],
    accounts: [world.cluster.logins.app],
  });
  return (opened = await openUnwatched(async (page) => {
    await page.goto(address);
    await waitForOverview(page);
    await goTo(page, 'streams/APP/BIG/messages');
    await addFilter(page, 'To', String(messages));
    await addFilter(page, 'Text', 'in no message');
    await page.locator('[data-testid="search-status"][data-state="done"]').waitFor({ timeout: 120_000 });
  }));
}

/** Runs in the page. Searches again and again for that time, and returns the status of each search. */
async function keepSearching(ms: string): Promise<string[]> {
  const status = () => document.querySelector<HTMLElement>('[data-testid="search-status"]');
  const press = (label: string) =>
    [...document.querySelectorAll('button')]
      .find(({ textContent, title }) => (textContent || title) === label)
      ?.click();
  const statuses = [];
  for (const end = performance.now() + Number(ms); performance.now() < end;) {
    const earlier = status();
    press('Refresh');
    while (status() === earlier || status() === null || status()?.dataset['state'] === 'running') {
      if (performance.now() >= end) press('Stop');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    statuses.push(status()?.innerText ?? '');
  }
  return statuses;
}

const seconds = 8;

/** Of one client that publishes a thousand messages a second to the stream, each with an acknowledgement (ms). */
async function publishersP99(): Promise<number> {
  const output = await nats(`pub sync big.new --size 47 --throughput 1000 --duration ${seconds}s`);
  const microseconds = /P99: ([\d,.]+)us/.exec(output)?.[1];
  if (microseconds === undefined) throw new Error(`The CLI printed no P99:\n${output}`);
  return Number(microseconds.replaceAll(',', '')) / 1000;
}

/** Only Linux says which cores this process may use, and lets it choose. */
const ownStatus = process.platform === 'linux' ? readFileSync('/proc/self/status', 'utf8') : '';
const [, firstCore, lastCore] = /Cpus_allowed_list:\s+(\d+).*\b(\d+)/.exec(ownStatus) ?? [];

/** Keeps a process, and those that it starts from now on, to one core. */
function keepToCore(core: string | undefined, pid: number | undefined) {
  if (core !== undefined) execFileSync('taskset', ['-a', '-c', '-p', core, String(pid)]);
}

test('a publisher beside the default pace', async () => {
  // Conclave has one core, and the servers and the publisher have another, as if they were on different machines.
  keepToCore(lastCore, process.pid);
  const page = await openSearch();
  for (const { pid } of [process, ...world.cluster.servers]) keepToCore(firstCore, pid);
  const alone = [];
  const beside = [];
  const rates = [];
  for (let round = 0; round < 5; round += 1) {
    alone.push(await publishersP99());
    const [p99, statuses] = await Promise.all([publishersP99(), page.run(keepSearching, String(seconds * 1000))]);
    beside.push(p99);
    const counts = statuses.map((status) =>
      Number(/Read ([\d,]+) message/.exec(status)?.[1]?.replaceAll(',', '') ?? 0),
    );
    const read = counts.reduce((sum, count) => sum + count, 0);
    expect(read, statuses.join('\n')).toBeGreaterThan(0);
    rates.push(read / seconds);
  }
  const before = report("a publisher's p99, alone", 'ms', alone);
  const after = report("a publisher's p99, beside a search", 'ms', beside);
  reportRatio("a publisher's p99, beside a search against alone", [after.median / before.median], 1.25);
  report('messages searched a second beside a publisher', '', rates);
});

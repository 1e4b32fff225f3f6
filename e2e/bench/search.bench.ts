import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { chooseRole, goTo, waitForOverview } from '#e2e/support/console.ts';
import { clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { fillBigStream, messages } from './big-stream.ts';
import { openUnwatched, type UnwatchedPage } from './unwatched-page.ts';

const rounds = 3;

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

async function timed(act: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await act();
  return performance.now() - startedAt;
}

async function openSearch(mode: 'page' | 'service', isFullSpeed: boolean) {
  // The service reads as the same user as the CLI. The page reads through the system account's import.
  const options = { ...world.serviceOptions('admin'), urls: [url], accounts: [world.cluster.logins.app] };
  const service = mode === 'service' ? await startService(options) : null;
  opened = await openUnwatched(async (page) => {
    await page.goto(service?.address ?? world.demoUrl);
    await (service === null ? chooseRole(page, 'admin') : waitForOverview(page));
    await goTo(page, 'streams/APP/BIG/messages?find=on');
    await page.getByLabel('Text in bodies and headers').fill('in no message');
    await page.getByLabel('To (default: newest)').fill(String(messages));
    await page.getByLabel('Full speed').setChecked(isFullSpeed);
  });
  return { page: opened, service };
}

/** Runs in the page. Presses a button, waits until a run has come to that state, and returns what its status says. */
function press(label: string, testId: string, state: string): Promise<string> {
  const status = () => document.querySelector<HTMLElement>(`[data-testid="${testId}"][data-state="${state}"]`);
  const earlier = status();
  [...document.querySelectorAll('button')].find(({ textContent }) => textContent === label)?.click();
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      const found = status();
      if (found === null || found === earlier) return;
      observer.disconnect();
      resolve(found.innerText);
    });
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-state'] });
  });
}

async function readAll(page: UnwatchedPage, button: string, testId: string) {
  expect(await page.run(press, button, testId, 'done')).toContain('Read 1,000,000 messages');
}

function peakMemoryMiB(pid: number): number {
  return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1]) / 1024;
}

for (const mode of ['service', 'page'] as const)
  test(`full speed beside the CLI, ${mode}`, async () => {
    const { page, service } = await openSearch(mode, true);
    const results = [];
    for (let round = 0; round < rounds; round += 1) {
      const cli = await timed(() => nats(`ordered --msgs ${String(messages)}`));
      const search = await timed(() => readAll(page, 'Search', 'search-status'));
      const save = await timed(() => readAll(page, 'Save range as JSON lines', 'save-status'));
      const memory = service !== null && process.platform === 'linux' ? peakMemoryMiB(service.pid()) : null;
      results.push({ cli, search, save, memory });
    }
    for (const what of ['cli', 'search', 'save'] as const)
      report(
        `a million messages, ${mode}: ${what}`,
        'ms',
        results.map((result) => result[what]),
      );
    const searches = results.map(({ search, cli }) => search / cli);
    const saves = results.map(({ save, cli }) => save / cli);
    reportRatio(`a million messages, ${mode}: search against the CLI`, searches, mode === 'service' ? 2 : undefined);
    reportRatio(`a million messages, ${mode}: save against the CLI`, saves);
    const [first, last] = [results[0]?.memory, results.at(-1)?.memory];
    if (!first || !last) return;
    report('peak memory of the service after two million messages', 'MiB', [first]);
    report('its growth with four million more', 'MiB', [last - first]);
  });

/** Of one client that publishes a thousand messages a second to the stream, each with an acknowledgement (ms). */
async function publishersP99(): Promise<number> {
  const output = await nats('pub sync big.new --size 47 --throughput 1000 --duration 8s');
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

// This comes last, because the test's own process stays on one core.
test('a publisher beside the default pace', async () => {
  // Conclave has one core, and the servers and the publisher have another, as if they were on different machines.
  keepToCore(lastCore, process.pid);
  const { page } = await openSearch('service', false);
  for (const { pid } of [process, ...world.cluster.servers]) keepToCore(firstCore, pid);
  const alone = [];
  const beside = [];
  const rates = [];
  for (let round = 0; round < 5; round += 1) {
    alone.push(await publishersP99());
    // The search starts while the publisher is at work, and reads for nearly all of its time.
    const publishing = publishersP99();
    await page.run(press, 'Search', 'search-status', 'running');
    const tookMs = await timed(() => publishing);
    const status = await page.run(press, 'Stop', 'search-status', 'stopped');
    beside.push(await publishing);
    const read = /Read ([\d,]+) messages/.exec(status)?.[1] ?? '';
    rates.push((Number(read.replaceAll(',', '')) * 1000) / tookMs);
  }
  const before = report("a publisher's p99, alone", 'ms', alone);
  const after = report("a publisher's p99, beside a search", 'ms', beside);
  reportRatio("a publisher's p99, beside a search against alone", [after.median / before.median], 1.25);
  report('messages searched a second beside a publisher', '', rates);
});

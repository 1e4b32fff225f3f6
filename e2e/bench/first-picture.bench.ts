import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test, type Browser } from '@playwright/test';
import { connectAs } from '../../scripts/demo/client.mjs';
import { ensureNatsCli } from '../../scripts/nats-cli/ensure.mjs';
import { report } from '../../src/testing/bench-results';
import { Fleet } from '../../src/testing/fleet';
import { clientUrl } from '../support/service';
import { startWorld, type World } from '../support/world';
import { fullPicture } from './screen';

const tries = 7;
/** Streams, and the limit in percent of the CLI's time. */
const sizes = [
  [100, 100],
  [1_000, 70],
  [3_000, 70],
] as const;

let world: World;
test.afterEach(() => world.dispose());

test("sign-in to all streams, beside the CLI's two reports", async ({ browser }) => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const { path: cli } = await ensureNatsCli();
  const fleet = new Fleet(await connectAs(world.cluster, 'app'));
  let made = 0;
  for (const [streams, median] of sizes) {
    await fleet.addStreams(made, streams, (index) => (index % 10 === 0 ? 3 : 1));
    made = streams;
    const pairs = [];
    for (let n = 0; n < tries; n += 1)
      pairs.push({ ours: await signIn(browser, streams), theirs: await reports(cli, streams) });
    report(
      `sign-in to ${streams} real streams`,
      'ms',
      pairs.map(({ ours }) => ours),
    );
    report(
      `the CLI's two reports, ${streams} streams`,
      'ms',
      pairs.map(({ theirs }) => theirs),
    );
    const ratios = pairs.map(({ ours, theirs }) => (100 * ours) / theirs);
    report(`sign-in against the CLI, ${streams} streams`, '%', ratios, { median });
  }
  await fleet.connection.close();
});

/** From the click, in a new browser that has loaded what it loads while a person types. */
async function signIn(browser: Browser, streams: number): Promise<number> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(world.demoUrl, { waitUntil: 'networkidle' });
  const [shown, clicked] = await Promise.all([
    fullPicture(page, { servers: 3, streams }),
    page.getByRole('button', { name: /admin/i }).evaluate((button: HTMLElement) => {
      const now = Date.now();
      button.click();
      return now;
    }),
  ]);
  await context.close();
  return shown - clicked;
}

async function reports(cli: string, streams: number): Promise<number> {
  const { servers, logins, dir } = world.cluster;
  const run = ({ user, password }: typeof logins.app, ...args: string[]) =>
    promisify(execFile)(cli, args, {
      env: { HOME: dir, NATS_URL: clientUrl(servers[0]!), NATS_USER: user, NATS_PASSWORD: password },
      maxBuffer: 64 << 20,
    });
  const begun = performance.now();
  await run(logins.admin, 'server', 'report', 'jetstream');
  const { stdout } = await run(logins.app, 'stream', 'report');
  const took = performance.now() - begun;
  expect(stdout.match(/FLEET_/g)).toHaveLength(streams);
  return took;
}

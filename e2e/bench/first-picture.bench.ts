import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test, type Browser } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { Fleet } from '#testing/fleet.ts';
import { clientUrl } from '#e2e/support/service.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { fullPicture } from './screen.ts';

const tries = 7;
/** `limit`: of the ratio to the CLI's time. */
const clusters: { servers: number; everyR3: number; sizes: { streams: number; limit?: number }[] }[] = [
  {
    servers: 3,
    everyR3: 10,
    sizes: [
      { streams: 100, limit: 1 },
      { streams: 1_000, limit: 0.7 },
      { streams: 3_000, limit: 0.7 },
    ],
  },
  { servers: 5, everyR3: 3, sizes: [{ streams: 1_000 }] },
];

let world: World;
test.afterEach(() => world.dispose());

for (const { servers, everyR3, sizes } of clusters) {
  test(`sign-in to all streams on ${servers} servers, beside the CLI's two reports`, async ({ browser }) => {
    world = await startWorld({ fill: false, names: Array.from({ length: servers }, (_, index) => `n${index + 1}`) });
    const { path: cli } = await ensureNatsCli();
    const fleet = new Fleet(await connectAs(world.cluster, 'app'));
    let made = 0;
    for (const { streams, limit } of sizes) {
      await fleet.addStreams(made, streams, (index) => (index % everyR3 === 0 ? 3 : 1));
      made = streams;
      const [ours, theirs] = [[], []] as [number[], number[]];
      for (let n = 0; n < tries; n += 1) {
        ours.push(await signIn(browser, streams));
        theirs.push(await reports(cli, streams));
      }
      const size = `${streams} streams on ${servers} servers`;
      report(`sign-in to ${size}`, 'ms', ours);
      report(`the CLI's two reports, ${size}`, 'ms', theirs);
      const ratios = ours.map((time, index) => time / theirs[index]!);
      reportRatio(`sign-in against the CLI, ${size}`, ratios, limit);
    }
    await fleet.connection.close();
  });
}

/** From the click, in a new browser that has loaded what it loads while a person types. */
async function signIn(browser: Browser, streams: number): Promise<number> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(world.demoUrl, { waitUntil: 'networkidle' });
  const [shown, clicked] = await Promise.all([
    fullPicture(page, { servers: world.cluster.servers.length, streams }),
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

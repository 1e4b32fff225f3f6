import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import type { ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { wallPages } from '#widgets/wall/wall-settings.ts';
import { scriptedLogin, startScriptedWorld } from '#e2e/support/scripted.ts';
import { expect, test } from '#e2e/support/test.ts';
import { typeLogin } from '#e2e/support/wall-watch.ts';
import { installFastClock } from './wall/fast-clock.ts';
import { measureMemory, type Memory } from './wall/memory.ts';

/** Polls for liveness, one every 2 s. All others come on top. */
const wantedPolls = Number(process.env['CONCLAVE_WALL_POLLS'] ?? 10_000);
const mebibyte = 1024 * 1024;
/** The troubles repeat after this many seconds. */
const cycle = 900;

/** What happens to the cluster in each second. A cycle ends with some calm minutes. */
function play(server: ScriptedServer, second: number): void {
  const { cluster } = server;
  const turn = Math.floor(second / cycle);
  const victim = nodeOf(cluster, `n${String(2 + (turn % 4))}`);
  const streams = [...cluster.streams.values()];
  streams.forEach((stream, index) => (stream.lastSeq += (second + index) % 7));
  if (second % 10 === 0) server.broadcastStatsz();
  const lagging = streams[turn % streams.length]!;
  // Its consumer stops for long enough to raise an early warning.
  for (const stream of streams) if (stream !== lagging || second % cycle > 450) stream.consumedSeq = stream.lastSeq;
  const troubles: Record<number, () => unknown> = {
    100: () => lagging.behind.set(lagging.copies[1]!, 500),
    140: () => lagging.behind.clear(),
    160: () => server.moveStreamLeader(lagging.account, lagging.name, lagging.copies[turn % 3]!),
    200: () => (victim.up = false),
    260: () => (victim.up = true),
    300: () => server.drop(0),
    330: () => server.freeze(0),
    350: () => {
      server.thaw(0);
      server.drop(0);
    },
  };
  troubles[second % cycle]?.();
}

test.use({ viewport: { width: 960, height: 540 } });

test(`a wall's memory is constant over ${String(wantedPolls)} polls`, async ({ page }) => {
  test.setTimeout(3_600_000);
  const start = Date.now();
  let [now, second] = [start, 0];
  const shape = { servers: 5, streams: 12, accounts: 2, r3Share: 1, consumersPerStream: 1, now: () => now };
  const world = await startScriptedWorld(generateCluster(shape), { account: 'MON' });
  const { server } = world;
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript(installFastClock, start);

  const shown = new Map<string, number>();
  const tick = async () => {
    play(server, (second += 1));
    now += 1000;
    const [name] = await Promise.all([
      page.evaluate((to) => {
        void advanceClock(to);
        return document.querySelector<HTMLElement>('[data-testid="wall"]')?.dataset['page'] ?? 'none';
      }, now),
      // In two steps, because a poll waits a second for its responses.
      page.workers()[0]!.evaluate((to) => advanceClock(to - 500).then(() => advanceClock(to)), now),
    ]);
    shown.set(name, (shown.get(name) ?? 0) + 1);
    return name;
  };
  /** Ends at the same picture each time, so that nodes can be compared. */
  const runCycle = async (): Promise<Memory> => {
    const end = (Math.floor(second / cycle) + 1) * cycle - 200;
    while (second < end) await tick();
    for (const page of ['servers', 'placement']) while ((await tick()) !== page) expect(second).toBeLessThan(end + 200);
    await tick();
    const memory = await measureMemory(page);
    while (second % cycle !== 0) await tick();
    return memory;
  };
  const polls = (name = '') => server.requests.filter(({ subject }) => subject.includes(`.PING.${name}`)).length;

  try {
    await page.goto(`${world.url}/wall.html?rotate=5s`);
    await expect.poll(() => page.workers()).toHaveLength(1);
    const engine = page.workers()[0]!;
    await engine.evaluate(installFastClock, start);
    await typeLogin(page, server.urls, scriptedLogin);
    await expect.poll(tick, { intervals: [500], timeout: 60_000 }).toBe('verdict');
    // The first cycle loads and compiles all code.
    const first = await runCycle();
    const before = { all: polls(), liveness: polls('IDZ'), second };
    let last = first;
    while (polls('IDZ') - before.liveness < wantedPolls) {
      // Outside a step, Playwright searches all earlier calls for the parent of each new one.
      last = await test.step('a cycle', runCycle);
      console.log(`${String(polls('IDZ') - before.liveness).padStart(6)} polls: ${describe(last)}`);
    }
    const hours = ((second - before.second) / 3600).toFixed(1);
    console.log(`       before: ${describe(first)}`);
    console.log(`${String(polls() - before.all)} polls of all kinds; ${hours} h on the wall's clock`);
    console.log(`seconds shown: ${[...shown].map(([name, count]) => `${name} ${String(count)}`).join(', ')}`);

    expect([...shown.keys()]).toEqual(expect.arrayContaining([...wallPages, 'incident', 'stale']));
    expect(errors).toEqual([]);
    // A new worker would have started with an empty heap.
    expect(page.workers()[0]).toBe(engine);
    expect(last.page + last.engine - first.page - first.engine).toBeLessThanOrEqual(5 * mebibyte);
    expect([last.nodes, last.listeners]).toEqual([first.nodes, first.listeners]);
  } finally {
    await world.dispose();
  }
});

function describe({ page, engine, nodes, listeners }: Memory): string {
  const size = (bytes: number) => `${(bytes / mebibyte).toFixed(2)} MiB`;
  return `page ${size(page)}, engine ${size(engine)}, ${String(nodes)} nodes, ${String(listeners)} listeners`;
}

import type { Browser } from '@playwright/test';
import { holderOf, keepSampling, sampleServers, type ClusterSample } from '../../src/testing/monitoring';
import { goTo, openDemo } from '../support/console';
import { catchUpSlowly, publishAll, storedOn, withOrders } from '../support/held-back';
import { recordMarks, type MarkEntry } from '../support/marks';
import { expect, test } from '../support/test';
import { startWorld, type World } from '../support/world';

const minutes = Number(process.env['CONCLAVE_CALM_MINUTES'] ?? 10);
/** Time limit for showing a held-back replica as behind (ms). */
const limit = 10_000;
/** The page may show data that is up to one poll old (ms). */
const round = 1_000;

const attributes = ['data-state', 'data-account', 'data-stream', 'data-server', 'data-messages-behind', 'data-as-of'];

/** Pages that show replicas as behind, and the attributes that identify their rows. */
const places = [
  { place: 'streams', marks: 'stream-row', key: ['data-account', 'data-stream'] },
  { place: 'lag', marks: 'lag-row', key: ['data-key'] },
  { place: 'streams/ORDERS/ORDERS_ALL/replicas', marks: 'copy-row', key: ['data-server'], of: 'ORDERS/ORDERS_ALL' },
  { place: 'streams/ORDERS/INVOICES/replicas', marks: 'copy-row', key: ['data-server'], of: 'ORDERS/INVOICES' },
] as const;

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ traffic: true });
});
test.afterAll(() => world.dispose());

test('in-sync replicas are never shown as behind, and a held-back replica is', async ({ browser }) => {
  test.setTimeout((minutes + 10) * 60_000);
  const pages = await open(browser);
  const sampling = keepSampling(world.cluster);
  await new Promise((resolve) => setTimeout(resolve, minutes * 60_000));
  const said = (await Promise.all(pages.map((page) => page.behind()))).flat();
  const wrong = said.filter((word) => wasInSync(sampling.samples, word));
  const { samples } = sampling;
  console.log(`${minutes} min, ${samples.length} server samples, ${said.length} times a replica was shown as behind`);
  await sampling.stop();
  expect(wrong).toEqual([]);

  const stream = 'INVOICES';
  // A size limit would let the replica skip most of what it has missed.
  await withOrders(world.cluster, async (connection) => {
    await (await connection.jetstreamManager()).streams.update(stream, { max_bytes: -1, max_msgs: -1 });
  });
  const leader = await holderOf(world.cluster, 'ORDERS', stream);
  const { copies } = (await sampleServers(world.cluster)).streams.get(`ORDERS/${stream}`)!;
  // Avoid the server that the pages are connected to.
  const held = [...copies.keys()].find((name) => name !== leader && name !== 'n1')!;
  await world.cluster.freeze(held);
  const missing = 40_000;
  await publishAll(world.cluster, 'invoices.late', missing);
  const last = await storedOn(world.cluster, leader, stream);
  const resumedAt = Date.now();
  // A server that returns sets off an election, and without a leader there is no lag to show.
  let ledSince = resumedAt;
  const stored = async () => {
    const { to, streams } = await sampleServers(world.cluster);
    const now = streams.get(`ORDERS/${stream}`)!;
    if (now.leader === '') ledSince = to;
    return now.copies.get(held) ?? 0;
  };
  await catchUpSlowly(world.cluster, held, stored, last);
  const words = (await Promise.all(pages.map((page) => page.behind()))).flat();
  const named = words.filter((word) => word.server === held && word.stream === `ORDERS/${stream}`);
  // While it was frozen, the pages showed an upper bound from its last reply.
  const shownAt = Math.min(...named.filter(({ asOf }) => asOf > resumedAt).map(({ at }) => at));
  console.log(
    `${held} was shown as behind ${shownAt - resumedAt} ms after it resumed; no leader until ${ledSince - resumedAt} ms`,
  );
  expect(shownAt - ledSince).toBeLessThanOrEqual(limit);
});

interface Word {
  readonly at: number;
  /** The timestamp of the data shown. */
  readonly asOf: number;
  readonly stream: string;
  /** Empty means any replica of the stream. */
  readonly server: string;
}

async function open(browser: Browser) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 1800 } });
  return Promise.all(
    places.map(async ({ place, marks, key, ...more }) => {
      const page = await context.newPage();
      await openDemo(page, world);
      await goTo(page, place);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      const record = await recordMarks(page, `[data-testid="${marks}"]`, key, attributes);
      const of = 'of' in more ? more.of : null;
      return { behind: async () => (await record.entries()).filter(isBehind).map((entry) => wordOf(entry, of)) };
    }),
  );
}

const isBehind = ({ values }: MarkEntry) => Number(values['data-messages-behind']) > 0 && values['data-state'] !== 'ok';

function wordOf({ at, values }: MarkEntry, of: string | null): Word {
  const stream = of ?? `${values['data-account'] ?? ''}/${values['data-stream'] ?? ''}`;
  return { at, asOf: Number(values['data-as-of']), stream, server: values['data-server'] ?? '' };
}

/** Whether the replica (or every replica) was in sync with its leader in the second before the data's timestamp. */
function wasInSync(samples: readonly ClusterSample[], { asOf, stream, server }: Word): boolean {
  return samples.some(({ from, to, streams }) => {
    const sample = streams.get(stream);
    if (sample === undefined || to < asOf - round || from > asOf) return false;
    const copies = server === '' ? [...sample.copies.values()] : [sample.copies.get(server) ?? 0];
    return copies.every((last) => last >= sample.lastSeq);
  });
}

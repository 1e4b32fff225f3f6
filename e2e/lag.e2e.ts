import AxeBuilder from '@axe-core/playwright';
import type { Locator, Page } from '@playwright/test';
import { request } from '#scripts/cluster/request.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type Cluster, type World } from './support/world.ts';

const stream = 'LAG';
const place = `streams/APP/${stream}/replicas`;

const lane = (page: Page, server: string): Locator =>
  page.locator(`[data-testid="raft-lane"][data-server="${server}"]`);

const config = { name: stream, subjects: ['lag.>'], num_replicas: 3 };

/** Publishes a few hundred messages per second until stopped. */
async function keepWriting(cluster: Cluster) {
  // Connect to n1, which is never frozen here: a frozen server would not forward messages.
  const connection = await connectAs(cluster, 'app', [cluster.server('n1')]);
  const body = new TextEncoder().encode('x'.repeat(100));
  const timer = setInterval(() => {
    for (let count = 0; count < 10; count += 1) connection.publish('lag.steady', body);
  }, 25);
  return {
    /** Publishes a burst and waits for the leader to acknowledge the last message. */
    burst: async (messages: number) => {
      for (let count = 1; count < messages; count += 1) {
        connection.publish('lag.burst', body);
        if (count % 2_000 === 0) await connection.flush();
      }
      await connection.jetstream({ timeout: 20_000 }).publish('lag.last', body);
    },
    stop: async () => {
      clearInterval(timer);
      await connection.close();
    },
  };
}

/** The stream's leader, and a follower other than the server that the page is connected to. */
async function rolesOf(cluster: Cluster) {
  const sample = (await sampleServers(cluster)).streams.get(`APP/${stream}`)!;
  const follower = [...sample.copies.keys()].find((name) => name !== sample.leader && name !== 'n1')!;
  return { leader: sample.leader, follower };
}

interface StreamWord {
  readonly first: string;
  readonly last: string;
}

async function storesOf(
  cluster: Cluster,
  servers: readonly string[] = cluster.servers.map(({ name }) => name),
): Promise<ReadonlyMap<string, StreamWord>> {
  const words = new Map<string, StreamWord>();
  for (const name of servers) {
    const jsz = (await cluster.monitor(name, '/jsz?streams=true', 10_000)) as {
      account_details?: { name: string; stream_detail?: { name: string; state: Record<string, number> }[] }[];
    };
    const account = jsz.account_details?.find((one) => one.name === 'APP');
    const detail = account?.stream_detail?.find((one) => one.name === stream);
    if (detail) words.set(name, { first: String(detail.state['first_seq']), last: String(detail.state['last_seq']) });
  }
  return words;
}

/** A peer's Raft log state, requested by the test's own client. */
async function logOf(cluster: Cluster, server: string, group: string) {
  const { server_id: id } = (await cluster.monitor(server, '/varz', 10_000)) as { server_id: string };
  const reply = (await request(cluster.server('n1').clientPort, cluster.logins.admin, `$SYS.REQ.SERVER.${id}.RAFTZ`, {
    account: 'APP',
    group,
  })) as { data: Record<string, Record<string, RaftFacts>> };
  return reply.data['APP']?.[group];
}

interface RaftFacts {
  readonly state: string;
  readonly term: number;
  readonly applied: number;
  readonly committed: number;
  readonly pindex: number;
  readonly wal: { readonly first_seq: number };
}

async function expectNoAxeProblem(page: Page) {
  const { violations } = await new AxeBuilder({ page })
    .withTags(['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'])
    .analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
}

let world: World;

test.beforeEach(async () => {
  world = await startWorld({ fill: false });
  await createStream(world.cluster, config);
});

test.afterEach(() => world.dispose());

test('without traffic, every number in a lane matches what the server reports', { tag: '@quick' }, async ({ page }) => {
  await openHealthy(page, world);
  const writer = await keepWriting(world.cluster);
  await writer.burst(2_000);
  await writer.stop();
  await goTo(page, place);
  const { leader } = await rolesOf(world.cluster);
  await expect(page.getByTestId('raft-lane')).toHaveCount(3);
  await expect(page.getByTestId('raft-lane').first()).toHaveAttribute('data-server', leader);
  await expect(page.getByTestId('raft-summary')).toHaveAttribute('data-source', 'raftz');
  const name = page.getByText(/^S-R3F-/).first();
  const group = (await name.textContent()) ?? '';
  // Publishing has stopped, so the numbers match once the last report arrives.
  await expect(async () => {
    for (const [server, { first, last }] of await storesOf(world.cluster)) {
      await expect(lane(page, server)).toHaveAttribute('data-first-seq', first, { timeout: 100 });
      await expect(lane(page, server)).toHaveAttribute('data-last-seq', last, { timeout: 100 });
      await expect(lane(page, server)).toHaveAttribute('data-state', 'ok', { timeout: 100 });
      const facts = (await logOf(world.cluster, server, group))!;
      const told = {
        'data-first': facts.wal.first_seq,
        'data-applied': facts.applied,
        'data-committed': facts.committed,
        'data-last': facts.pindex,
        'data-term': facts.term,
        'data-raft-state': facts.state.toLowerCase(),
      };
      for (const [name, value] of Object.entries(told))
        await expect(lane(page, server)).toHaveAttribute(name, String(value), { timeout: 100 });
    }
  }).toPass({ timeout: 30_000 });
  for (const server of (await storesOf(world.cluster)).keys()) {
    if (server === leader) continue;
    await expect(lane(page, server)).toHaveAttribute('data-entries-behind', '0');
    await expect(lane(page, server)).toHaveAttribute('data-messages-behind', '0');
  }
  await expect(page.getByTestId('raft-summary')).toContainText('All replicas are in sync.');
  await expectNoAxeProblem(page);
  await expect(page.getByRole('table', { name: 'Raft log' })).toBeAttached();
});

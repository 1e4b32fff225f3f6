import type { NatsConnection } from 'nats.ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import type { Cluster } from './world.ts';

/** Number of messages in flight at a time. */
const batch = 500;

/** Runs a function with a connection to account ORDERS. */
export async function withOrders<T>(cluster: Cluster, body: (connection: NatsConnection) => Promise<T>): Promise<T> {
  const connection = await connectAs(cluster, 'orders');
  try {
    return await body(connection);
  } finally {
    await connection.close();
  }
}

/** Publishes until every message is acknowledged. Message IDs deduplicate retries. */
export async function publishAll(cluster: Cluster, subject: string, count: number) {
  const body = new Uint8Array(4096);
  await withOrders(cluster, async (connection) => {
    const client = connection.jetstream({ timeout: 10_000 });
    for (let from = 0; from < count; from += batch) {
      const ids = Array.from({ length: Math.min(batch, count - from) }, (_, index) => String(from + index));
      const send = () => Promise.all(ids.map((msgID) => client.publish(subject, body, { msgID })));
      await askUntilAnswered(`${subject} from ${String(from)}`, send);
    }
  });
}

/** Resumes a frozen server and keeps pausing it briefly, so that catching up takes about 15 seconds. */
export async function catchUpSlowly(cluster: Cluster, name: string, stored: () => Promise<number>, all: number) {
  const begun = Date.now();
  let had: number | null = null;
  for (;;) {
    await cluster.thaw(name);
    const { messages: has } = await waitFor(async () => ({ messages: await stored() }), { what: `${name} answers` });
    if (has >= all) return;
    had ??= has;
    const early = begun + ((has - had) / (all - had)) * 15_000 - Date.now();
    if (early > 0) await cluster.freeze(name);
    await new Promise((resolve) => setTimeout(resolve, Math.min(Math.max(early, 10), 300)));
  }
}

/** The last sequence that a server has stored for a stream in account ORDERS. */
export async function storedOn(cluster: Cluster, server: string, stream: string): Promise<number> {
  const { account_details: accounts = [] } = (await cluster.monitor(server, '/jsz?streams=true', 10_000)) as Jsz;
  const streams = accounts.filter(({ name }) => name === 'ORDERS').flatMap((one) => one.stream_detail ?? []);
  return streams.find(({ name }) => name === stream)?.state.last_seq ?? 0;
}

interface Jsz {
  readonly account_details?: readonly {
    readonly name: string;
    readonly stream_detail?: readonly { readonly name: string; readonly state: { readonly last_seq: number } }[];
  }[];
}

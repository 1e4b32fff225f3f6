import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import type { Cluster } from './world.ts';

/** Publishes numbered messages to each stream, on its name as the subject, and repeats each with its `Nats-Msg-Id` until it is acknowledged. */
export async function startPublishers(cluster: Cluster, streams: readonly string[]) {
  const connection = await connectAs(cluster, 'app');
  const jetStream = connection.jetstream();
  const excused = new Set<string>();
  const stopping = new AbortController();
  const publish = (name: string, id: string) =>
    jetStream.publish(name, id, { msgID: id, timeout: 500 }).then(Boolean, () => false);
  const runs = streams.map(async (name) => {
    const result = { name, sent: 0, longest: 0, longestUnnamed: 0 };
    while (!stopping.signal.aborted) {
      const since = Date.now();
      let isExcused = false;
      while (!(await publish(name, String(result.sent))) && !connection.isClosed()) {
        isExcused ||= excused.has(name);
        await sleep(100);
      }
      result.sent += 1;
      result.longest = Math.max(result.longest, Date.now() - since);
      if (!isExcused) result.longestUnnamed = Math.max(result.longestUnnamed, Date.now() - since);
      await sleep(100);
    }
    return result;
  });
  const stop = () => {
    stopping.abort();
    return Promise.all(runs).finally(() => connection.close());
  };
  return { excused, stop };
}

export async function storedIn(cluster: Cluster, name: string): Promise<readonly string[]> {
  const { state } = (await askApp(cluster, `STREAM.INFO.${name}`)) as { state: { last_seq: number } };
  const connection = await connectAs(cluster, 'app');
  const manager = await connection.jetstreamManager();
  const bodies: string[] = [];
  for (let seq = 1; seq <= state.last_seq; seq += 1)
    bodies.push((await manager.streams.getMessage(name, { seq })).string());
  await connection.close();
  return bodies;
}

/** Creates streams with these replica counts, and publishes to them. The result stops that, and expects each message once. */
export async function startCountedTraffic(cluster: Cluster, streams: Readonly<Record<string, number>>) {
  for (const [name, replicas] of Object.entries(streams))
    await createStream(cluster, { name, subjects: [name], num_replicas: replicas, duplicate_window: 1200e9 });
  const traffic = await startPublishers(cluster, Object.keys(streams));
  return async () => {
    for (const { name, sent, longest } of await traffic.stop()) {
      console.log(`${name}: ${sent} messages, longest pause ${longest} ms`);
      expect(await storedIn(cluster, name), name).toEqual(Array.from({ length: sent }, (_, at) => String(at)));
    }
  };
}

// @ts-check
import { connectAs } from './client.mjs';
import { due, swells, tickMs } from './pace.mjs';
import { readBatch } from './read.mjs';
import { Watcher } from './watcher.mjs';
import { workloadOf } from './workload.mjs';

/** @typedef {import('nats.ws').NatsConnection} NatsConnection */

/**
 * Publishes and consumes until stopped, surviving server failures. Errors are not reported, because the demo's servers
 * are killed on purpose; whatever fails is retried on the next tick.
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @param {{ varies?: boolean }} [options] `varies`: publishers speed up and slow down around their mean rate
 * @returns {Promise<{ pause: () => Promise<void>, resume: () => void, stop: () => Promise<void> }>} `pause` resolves when
 *   nothing is in flight
 */
export async function startTraffic(cluster, { varies = false } = {}) {
  const workload = workloadOf(cluster);
  const connections = {
    orders: await connectAs(cluster, 'orders', undefined, workload.clients.orders),
    app: await connectAs(cluster, 'app', undefined, workload.clients.app),
  };
  const leafs = cluster.servers.filter(({ kind, state }) => kind === 'leaf' && state === 'running');
  const atLeafs = await Promise.all(leafs.map((leaf) => connectAs(cluster, 'app', [leaf], `edge-agent@${leaf.name}`)));
  const watchers = workload.watchers.map((watcher) => new Watcher(connections[watcher.account], watcher));
  const deliveries = ['deliver.pushes', 'deliver.monitor'].map((subject) =>
    connections.app.subscribe(subject, {
      queue: subject === 'deliver.pushes' ? 'gateways' : '',
      callback: (_error, message) => void message?.respond(),
    }),
  );
  let paused = false;
  let ticks = 0;
  /** @type {Set<Promise<unknown>>} */
  const underWay = new Set();

  const timer = setInterval(() => {
    if (paused) return;
    ticks += 1;
    for (const { account, subject, rate } of workload.traffic)
      publishAll(connections[account], subject, due(rate, ticks, varies ? swells[account] : undefined));
    for (const [index, leaf] of atLeafs.entries())
      for (const { subject, rate } of workload.sites?.trafficAt(leafs[index]?.domain ?? '') ?? [])
        publishAll(leaf, subject, due(rate, ticks));
    for (const { account, stream, consumer, rate } of workload.readers) {
      const batch = due(rate, ticks);
      if (batch > 0) track(readBatch(connections[account], stream, consumer, batch));
    }
    for (const watcher of watchers) track(watcher.tick(due(watcher.rate, ticks)));
  }, tickMs);

  /** @param {NatsConnection} connection @param {string} subject @param {number} times */
  function publishAll(connection, subject, times) {
    for (let n = times; n > 0; n--) track(publish(connection, subject));
  }

  /** @param {Promise<unknown>} work */
  function track(work) {
    const done = work.catch(() => {}).finally(() => underWay.delete(done));
    underWay.add(done);
  }

  return {
    pause: async () => {
      paused = true;
      while (underWay.size > 0) await Promise.all(underWay);
    },
    resume: () => void (paused = false),
    stop: async () => {
      paused = true;
      clearInterval(timer);
      for (const delivery of deliveries) delivery.unsubscribe();
      await Promise.all([...Object.values(connections), ...atLeafs].map((connection) => connection.close()));
    },
  };
}

const filler = 'x'.repeat(100);

/**
 * @param {NatsConnection} connection
 * @param {string} subject
 */
function publish(connection, subject) {
  const body = JSON.stringify({ at: new Date().toISOString(), filler });
  return connection.jetstream({ timeout: 2_000 }).publish(subject, new TextEncoder().encode(body));
}

// @ts-check
/**
 * Runs a demo's applications, each on a connection of its own. They survive the failure of any server. They report no
 * errors, because the demo's servers are killed on purpose.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { headers } from 'nats.ws';
import { connectAs } from './client.mjs';
import { due, swells, tickMs } from './pace.mjs';
import { Watcher } from './watcher.mjs';

/** @typedef {import('nats.ws').NatsConnection} NatsConnection */
/** @typedef {{ rate: number, run: (connection: NatsConnection) => Promise<unknown> }} Job `rate`: runs per second */
/** @typedef {{ subject: string, respond: (request: import('nats.ws').Msg) => void }} Service */
/** @typedef {{ batch: number, pauseMs: number }} Pace how many messages a worker pulls, and how long it rests afterwards */

/**
 * @typedef {object} Worker the client of a durable pull consumer
 * @property {string} stream
 * @property {string} consumer
 * @property {(message: import('nats.ws').JsMsg, connection: NatsConnection) => unknown} [handle] If it throws, the
 *   message is delivered again. Otherwise it is acknowledged
 * @property {() => Pace} [pace]
 */

/**
 * @typedef {object} Application
 * @property {string} name of its connection
 * @property {import('./tables.mjs').Account} account
 * @property {import('../cluster/server.mjs').ServerInfo} [leaf] where it connects; by default, to any other server
 * @property {readonly Job[]} [jobs]
 * @property {readonly Worker[]} [workers]
 * @property {readonly Service[]} [services]
 * @property {readonly import('./tables.mjs').Watching[]} [watchers]
 */

/** With the library's defaults, a client would stay on a frozen server for four minutes. */
const leavesFrozenServer = { pingInterval: 2_000, maxPingOut: 3 };
/** @type {Pace} */
export const fullPace = { batch: 50, pauseMs: 0 };
const retryMs = 3_000;
const ignore = () => undefined;

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @param {readonly Application[]} applications
 * @returns {Promise<{ stop: () => Promise<unknown> }>}
 */
export async function startApplications(cluster, applications) {
  const stops = await Promise.all(applications.map((application) => start(cluster, application)));
  return { stop: () => Promise.all(stops.map((stop) => stop())) };
}

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @param {Application} application
 */
async function start(cluster, { name, account, leaf, jobs = [], workers = [], services = [], watchers = [] }) {
  const connection = await connectAs(cluster, account, leaf && [leaf], name, leavesFrozenServer);
  const watching = watchers.map((watcher) => new Watcher(connection, watcher));
  for (const { subject, respond } of services)
    connection.subscribe(subject, { queue: name, callback: (error, request) => error ?? respond(request) });
  let ticks = 0;
  const timer = setInterval(() => {
    ticks += 1;
    for (const { rate, run } of jobs)
      for (let runs = due(rate, ticks, leaf ? [] : swells[account]); runs > 0; runs--) run(connection).catch(ignore);
    for (const watcher of watching) watcher.tick(due(watcher.rate, ticks)).catch(ignore);
  }, tickMs);
  for (const worker of workers) void work(connection, worker);
  return () => {
    clearInterval(timer);
    return connection.close();
  };
}

/**
 * Ends when the connection is closed.
 * @param {NatsConnection} connection
 * @param {Worker} worker
 */
async function work(connection, { stream, consumer, handle = ignore, pace = () => fullPace }) {
  /** @type {import('nats.ws').Consumer | undefined} */
  let source;
  while (!connection.isClosed()) {
    const { batch, pauseMs } = pace();
    try {
      source ??= await connection.jetstream().consumers.get(stream, consumer);
      for await (const message of await source.fetch({ max_messages: batch, expires: 5_000 })) {
        try {
          await handle(message, connection);
          message.ack();
        } catch {
          message.nak(retryMs);
        }
      }
      await delay(pauseMs, undefined, { ref: false });
    } catch {
      await delay(retryMs, undefined, { ref: false });
    }
  }
}

/**
 * Publishes JSON to a stream, and resolves when it is stored.
 * @param {NatsConnection} connection
 * @param {string} subject
 * @param {object} body
 * @param {Readonly<Record<string, string>>} [fields] headers
 */
export function publishJson(connection, subject, body, fields = {}) {
  const all = headers();
  for (const [name, value] of Object.entries({ 'Content-Type': 'application/json', ...fields })) all.set(name, value);
  return connection.jetstream({ timeout: 2_000 }).publish(subject, JSON.stringify(body), { headers: all });
}

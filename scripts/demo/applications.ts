/**
 * Runs a demo's applications, each on a connection of its own. They survive the failure of any server. They report no
 * errors, because the demo's servers are killed on purpose.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { headers, type NatsConnection, type Msg, type JsMsg, type Consumer, type PubAck } from 'nats.ws';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ServerInfo } from '#scripts/cluster/server.ts';
import { connectAs } from './client.ts';
import { due, swells, tickMs } from './pace.ts';
import type { Account, Watching } from './tables.ts';
import { Watcher } from './watcher.ts';

export interface Job {
  /** Runs per second. */
  rate: number;
  run: (connection: NatsConnection) => Promise<unknown>;
}
interface Service {
  subject: string;
  respond: (request: Msg) => void;
}
/** How many messages a worker pulls, and how long it rests afterwards. */
interface Pace {
  batch: number;
  pauseMs: number;
}

/** The client of a durable pull consumer. */
export interface Worker {
  stream: string;
  consumer: string;
  /** If it throws, the message is delivered again. Otherwise it is acknowledged. */
  handle?: (message: JsMsg, connection: NatsConnection) => unknown;
  pace?: () => Pace;
}

export interface Application {
  /** Of its connection. */
  name: string;
  account: Account;
  /** Where it connects; by default, to any other server. */
  leaf?: ServerInfo;
  jobs?: readonly Job[];
  workers?: readonly Worker[];
  services?: readonly Service[];
  watchers?: readonly Watching[];
}

/** With the library's defaults, a client would stay on a frozen server for four minutes. */
const leavesFrozenServer = { pingInterval: 2_000, maxPingOut: 3 };
export const fullPace: Pace = { batch: 50, pauseMs: 0 };
const retryMs = 3_000;
const ignore = () => undefined;

export async function startApplications(
  cluster: Cluster,
  applications: readonly Application[],
): Promise<{ stop: () => Promise<unknown> }> {
  const stops = await Promise.all(applications.map((application) => start(cluster, application)));
  return { stop: () => Promise.all(stops.map((stop) => stop())) };
}

async function start(
  cluster: Cluster,
  { name, account, leaf, jobs = [], workers = [], services = [], watchers = [] }: Application,
) {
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

/** Ends when the connection is closed. */
async function work(connection: NatsConnection, { stream, consumer, handle = ignore, pace = () => fullPace }: Worker) {
  let source: Consumer | undefined;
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
 * @param fields headers
 */
export function publishJson(
  connection: NatsConnection,
  subject: string,
  body: object,
  fields: Readonly<Record<string, string>> = {},
): Promise<PubAck> {
  const all = headers();
  for (const [name, value] of Object.entries({ 'Content-Type': 'application/json', ...fields })) all.set(name, value);
  return connection.jetstream({ timeout: 2_000 }).publish(subject, JSON.stringify(body), { headers: all });
}

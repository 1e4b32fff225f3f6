import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'mqtt';
import type { Msg } from 'nats.ws';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { second, type WorkClient } from '#testing/findings/work-client.ts';
import type { Shift } from './shift.ts';

/* Applications that work as designed, but whose figures look like failures. They survive restarts of the servers. */

export interface WorkloadSite {
  readonly cluster: Cluster;
  readonly app: WorkClient;
  readonly shift: Shift;
  /** How long a minute takes (ms). */
  readonly minute: number;
}

/** Calls `done` for each piece of its work, which shows that it really ran. */
export type HealthyWorkload = (site: WorkloadSite, done: () => void) => Promise<void> | void;

/** For `extraConfig`. Each server chooses a free port. */
export const mqttListener = 'mqtt { host: "127.0.0.1", port: -1 }';

/** A request may fail while a server restarts. The next round makes up for it. */
const nextTime = () => undefined;

const runningServer = ({ servers }: Cluster) => servers.find(({ state }) => state === 'running')!;

function keepPulling(
  { app, shift }: WorkloadSite,
  stream: string,
  handle: (message: Msg) => void,
  isAwake = () => true,
) {
  const reply = `pulled.${stream}`;
  app.connection.subscribe(reply, {
    callback: (_, message) => {
      if (message.reply) handle(message);
    },
  });
  const request = JSON.stringify({ batch: 100, expires: 5 * second });
  const pull = () => app.connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${stream}.worker`, request, { reply });
  shift.repeat(5000, () => isAwake() && pull());
}

/** A device with a persistent session and QoS 1 wakes every three minutes. */
export const sleepingDevice: HealthyWorkload = ({ cluster, shift, minute }, done) => {
  async function visit(clientId: 'device' | 'controller') {
    const { mqtt } = (await cluster.monitor(runningServer(cluster).name, '/varz')) as { mqtt: { port: number } };
    const { user: username, password } = cluster.logins.app;
    const session = { clientId, clean: clientId === 'controller', reconnectPeriod: 0 };
    const client = connect({ host: '127.0.0.1', port: mqtt.port, username, password, ...session });
    client.on('error', nextTime).on('message', done);
    let isServed = false;
    const leave = (error?: Error | null) => {
      isServed = !error;
      void sleep(2000).then(() => client.end(true));
    };
    if (clientId === 'device') client.subscribe('commands/device', { qos: 1 }, leave);
    else client.publish('commands/device', 'report', { qos: 1 }, leave);
    await new Promise<void>((resolve) => client.once('close', resolve));
    return isServed;
  }
  async function wake() {
    const isServed = await visit('device').catch(() => false);
    shift.after(isServed ? 3 * minute : 5000, wake);
  }
  shift.now(wake);
  shift.after(minute / 3, () => shift.repeat(minute / 3, () => visit('controller').catch(nextTime)));
};

/** Eight workers take seven minutes for each job of a backlog. */
export const longJobs: HealthyWorkload = async (site, done) => {
  const { app, shift, minute } = site;
  await app.stream('LONG_JOBS', { retention: 'workqueue' });
  await app.consumer('LONG_JOBS', { ack_wait: 30 * minute * 1e6, max_ack_pending: 8 });
  await app.publish('LONG_JOBS', 200);
  keepPulling(site, 'LONG_JOBS', (job) => shift.after(7 * minute, () => job.respond() && done()));
};

/** Three jobs are put off by three minutes, again and again. */
export const putOffJobs: HealthyWorkload = async (site, done) => {
  const { app, minute } = site;
  await app.stream('PUT_OFF', { retention: 'workqueue' });
  await app.consumer('PUT_OFF', { ack_wait: (minute / 2) * 1e6 });
  await app.publish('PUT_OFF', 3);
  keepPulling(site, 'PUT_OFF', (job) => job.respond(`-NAK {"delay":${3 * minute * 1e6}}`) && done());
};

/** A stream keeps one value, which is read a minute and a half after it was written. */
export const latestValue: HealthyWorkload = async (site, done) => {
  const { app, shift, minute } = site;
  await app.stream('LATEST', { max_msgs: 1 });
  await app.consumer('LATEST');
  let writtenAt = 0;
  shift.repeat(5 * minute, () => {
    writtenAt = Date.now();
    app.connection.publish('LATEST', 'x');
  });
  const isAwake = () => Date.now() > writtenAt + 1.5 * minute && Date.now() < writtenAt + 4 * minute;
  keepPulling(site, 'LATEST', (value) => value.respond() && done(), isAwake);
};

/** Every three minutes, four clients want one of three places. Holders give theirs back after a minute. */
export const semaphore: HealthyWorkload = async ({ app, shift, minute }, done) => {
  await app.stream('SEMAPHORE', { max_msgs: 3, discard: 'new' });
  async function hold() {
    const { seq } = await app.request('SEMAPHORE', 'x');
    shift.after(minute, () => app.api('STREAM.MSG.DELETE.SEMAPHORE', { seq }).then(done, nextTime));
  }
  for (let client = 0; client < 4; client++) shift.repeat(3 * minute, () => hold().catch(nextTime));
};

/** A load balancer sends HTTP requests to the client port, from six addresses. */
export const httpProbes: HealthyWorkload = ({ cluster, shift }, done) => {
  for (let host = 10; host < 16; host++)
    shift.repeat(5000, () => {
      const target = { host: '127.0.0.1', port: runningServer(cluster).clientPort };
      get({ ...target, localAddress: `127.0.0.${host}`, agent: false })
        .on('socket', (socket) => socket.on('connect', done))
        .on('error', nextTime);
    });
};

/** One watcher stays, and others come and go, while values are replaced, purged and expire. */
export const watchedBucket: HealthyWorkload = async ({ app, shift, minute }, done) => {
  const bucket = await app.connection.jetstream().views.kv('watched', { history: 2, ttl: 2 * minute, replicas: 3 });
  async function watch(ms: number) {
    const watcher = await bucket.watch();
    shift.after(ms, () => watcher.stop());
    for await (const entry of watcher) if (entry.operation === 'PUT') done();
  }
  let round = 0;
  shift.repeat(500, () => bucket.put(`key${round++ % 5}`, 'x').catch(nextTime));
  shift.repeat(minute, () => bucket.purge('key0').catch(nextTime));
  shift.repeat(minute, () => void watch(minute / 2).catch(nextTime));
  void watch(600 * minute).catch(nextTime);
};

/** An object of several chunks is replaced and read. */
export const objectStore: HealthyWorkload = async ({ app, shift, minute }, done) => {
  const store = await app.connection.jetstream().views.os('replaced');
  // This client sends its own option for replicas in a form that newer servers reject.
  await app.edit('OBJ_replaced', { num_replicas: 3 });
  async function replace() {
    await store.putBlob({ name: 'report' }, new Uint8Array(400_000));
    await store.getBlob('report');
  }
  shift.repeat(minute / 2, () => void replace().then(done, nextTime));
};

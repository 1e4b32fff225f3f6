/** What the jobs work on. Every stream is an R3 file stream with `allow_direct`, unless it says otherwise. */
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { headers } from '@nats-io/transport-node';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askApp } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { patient, type Lab, type Settings } from './lab.ts';

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

const states = ['placed', 'paid', 'packed', 'shipped'];

/** An order as JSON of exactly that size. One in 2,000 has the note "fragile". */
export function bodyOf(order: number, bytes: number): string {
  let body = `{"order":${order},"note":"${order % 2000 === 1000 ? 'fragile' : 'none'}","lines":[`;
  for (let seed = order + 1, comma = ''; ; comma = ',') {
    seed = (seed * 48_271) % 2_147_483_647;
    const line = `${comma}{"sku":"${seed.toString(36)}","cents":${seed % 9973},"state":"${states[seed % 4]}"}`;
    if (body.length + line.length + 2 > bytes) return `${body}]}`.padEnd(bytes);
    body += line;
  }
}

const matches = new WeakMap<Settings, number>();

/** How many of the orders have the text in their body. */
export function matchesOf(settings: Settings): number {
  const has = (order: number) => bodyOf(order, settings.bodyBytes).toLowerCase().includes(settings.text.toLowerCase());
  return matches.getOrInsertComputed(settings, () => numbers(settings.count).filter(has).length);
}

export async function addStream({ cluster }: Lab, name: string, config: object = {}): Promise<void> {
  const usual = { name, subjects: [`${name}.>`], num_replicas: 3, allow_direct: true };
  await askApp(cluster, `STREAM.CREATE.${name}`, { ...usual, ...config });
}

async function addConsumer({ cluster }: Lab, stream: string): Promise<void> {
  const config = { durable_name: 'worker', ack_policy: 'explicit' };
  await askApp(cluster, `CONSUMER.CREATE.${stream}.worker`, { stream_name: stream, config });
}

export async function deleteStreams({ cluster }: Lab): Promise<void> {
  const { streams } = await askApp(cluster, 'STREAM.NAMES');
  for (const name of (streams ?? []) as string[]) await askApp(cluster, `STREAM.DELETE.${name}`);
}

/** Waits until the stream has a leader with that many messages, and no replica is behind. */
export async function expectMessages({ cluster }: Lab, count: number, stream: string, account = 'APP'): Promise<void> {
  const isThere = async () => {
    const { messages, lastSeq, copies } = (await sampleServers(cluster)).streams.get(`${account}/${stream}`)!;
    expect([messages, ...copies.values()]).toEqual([count, lastSeq, lastSeq, lastSeq]);
    return true;
  };
  await waitFor(isThere, { what: `the messages of ${stream}` });
}

/** Waits for an acknowledgement only after about two megabytes. */
export async function publish(lab: Lab, count: number, subjectOf: (index: number) => string): Promise<void> {
  const { bodyBytes } = lab.settings;
  const burst = Math.ceil(2e6 / (bodyBytes + 200));
  for (let index = 0; index < count; index += 1) {
    const options = { ...patient, headers: headers() };
    options.headers.set('Content-Type', 'application/json');
    options.headers.set('Trace-Id', `trace-${index}`);
    const message = [subjectOf(index), bodyOf(index, bodyBytes), options] as const;
    if ((count - 1 - index) % burst === 0) await lab.app.request(...message);
    else lab.app.publish(...message);
  }
}

async function fill(lab: Lab, stream: string, subjectOf: (index: number) => string): Promise<void> {
  await expectMessages(lab, 0, stream);
  await publish(lab, lab.settings.count, subjectOf);
  await expectMessages(lab, lab.settings.count, stream);
}

const fillOrders = (lab: Lab, name: string) => fill(lab, name, (index) => `${name}.${index % 100}.${index % 10_000}`);

/** The stream `ORDERS`, with up to 10,000 subjects. */
export async function orders(lab: Lab, config: object = {}, name = 'ORDERS'): Promise<void> {
  await addStream(lab, name, config);
  await fillOrders(lab, name);
}

/** The same as an interest stream without `allow_direct`. The CLI cannot read that, so `TWIN` is a usual one for it. */
export async function interestOrders(lab: Lab): Promise<void> {
  await addStream(lab, 'ORDERS', { allow_direct: false, retention: 'interest' });
  await addConsumer(lab, 'ORDERS');
  await fillOrders(lab, 'ORDERS');
  await orders(lab, {}, 'TWIN');
}

/** `ORDERS` with ten more messages a second. */
export async function growingOrders(lab: Lab): Promise<void> {
  await orders(lab);
  const writing = setInterval(() => lab.app.publish('ORDERS.new', ' '.repeat(lab.settings.bodyBytes)), 100);
  void lab.app.closed().then(() => clearInterval(writing));
}

/** The bucket `USERS`. */
export async function keys(lab: Lab): Promise<void> {
  await lab.shell('nats kv add USERS --replicas 3');
  await fill(lab, 'KV_USERS', (index) => `$KV.USERS.user.${index % 100}.${index}`);
}

/** The empty object store `FILES`, and a file `object` of random bytes. */
export async function objectStore(lab: Lab): Promise<void> {
  await lab.shell('nats object add FILES --replicas 3');
  writeFileSync(lab.file('object'), randomBytes(lab.settings.count * 1e6));
}

/** Calls a function with the names `S0`, `S1` and so on, 16 at a time. */
export async function forEachStream(lab: Lab, act: (name: string) => Promise<unknown>): Promise<void> {
  const waiting = numbers(lab.settings.count).values();
  const work = async () => {
    for (const index of waiting) await act(`S${index}`);
  };
  await Promise.all(numbers(16).map(work));
}

/** The streams `S0`, `S1` and so on, of which the first has a consumer. */
export async function streams(lab: Lab): Promise<void> {
  await forEachStream(lab, (name) => addStream(lab, name));
  await addConsumer(lab, 'S0');
  await lab.cluster.waitUntilHealthy(patient.timeout);
}

/** A server in its first half minute is in doubt, so `conclave check` would watch it. */
export async function settledServers({ cluster }: Lab): Promise<void> {
  for (const { name, monitorUrl } of cluster.servers) {
    const { start } = (await (await fetch(`${monitorUrl}/varz`)).json()) as { start: string };
    await waitFor(() => Date.now() - Date.parse(start) > 31_000, { what: `${name} has settled`, timeoutMs: 40_000 });
  }
}

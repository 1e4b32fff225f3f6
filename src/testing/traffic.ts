/** The traffic generator of the tests. It uses none of Conclave's code, and so can judge it. */
import { deepStrictEqual } from 'node:assert';
import { setTimeout as delay } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from './account-api.ts';

interface Ack {
  readonly stream: string;
  readonly seq: number;
}

interface PublisherOptions {
  /** Rejects unless a stream acknowledges the message. */
  readonly send: (body: string, number: number, attempt: number) => Promise<Ack>;
  /** Between two messages. */
  readonly pauseMs: number;
  /** Between two attempts. Without it, a message is sent only once. */
  readonly retryMs?: number;
  /** Shorter bodies are padded. */
  readonly bodyBytes?: number;
  /** Whether a wait for this publisher's stream is expected now, and so left out of `longestWait`. */
  readonly isExcused?: (name: string) => boolean;
}

/** Publishes the bodies `name-1`, `name-2` and so on, and records what the servers acknowledged. */
export class Publisher {
  /** By body. */
  readonly acknowledged = new Map<string, Ack>();
  /** For an acknowledgement (ms). */
  longestWait = 0;
  #count = 0;
  #state: 'idle' | 'running' | 'closed' = 'idle';
  #running = Promise.resolve();

  constructor(
    readonly name: string,
    private readonly options: PublisherOptions,
  ) {}

  /** Publishes one message at a time until it is stopped. */
  start(): void {
    this.#state = 'running';
    this.#running = this.#run();
  }

  /** Waits for the message that is under way. */
  async stop(): Promise<void> {
    if (this.#state === 'running') this.#state = 'idle';
    await this.#running;
  }

  /** Stops, and gives up the messages that are under way. */
  close(): void {
    this.#state = 'closed';
  }

  async publish(count: number): Promise<void> {
    for (let left = count; left > 0; left -= 50)
      await Promise.all(Array.from({ length: Math.min(50, left) }, () => this.#publishOne()));
  }

  async #run(): Promise<void> {
    while (this.#state === 'running') {
      await this.#publishOne();
      await delay(this.options.pauseMs);
    }
  }

  async #publishOne(): Promise<void> {
    const { send, retryMs, bodyBytes = 0, isExcused } = this.options;
    const number = (this.#count += 1);
    const body = `${this.name}-${number}`.padEnd(bodyBytes, 'x');
    const since = performance.now();
    let wasExcused = false;
    for (let attempt = 0; this.#state !== 'closed'; attempt += 1) {
      const ack = await send(body, number, attempt).catch(() => null);
      if (ack !== null) {
        this.acknowledged.set(body, ack);
        if (!wasExcused) this.longestWait = Math.max(this.longestWait, performance.now() - since);
        return;
      }
      if (retryMs === undefined) return;
      wasExcused ||= isExcused?.(this.name) === true;
      await delay(retryMs);
    }
  }
}

interface TrafficOptions extends Partial<Pick<PublisherOptions, 'pauseMs' | 'bodyBytes' | 'isExcused'>> {
  /** Follows the name of the stream in the subject. */
  readonly suffix?: string;
  /** By default, each message is repeated with its `Nats-Msg-Id` until it is acknowledged. */
  readonly sendsOnce?: boolean;
}

interface Traffic {
  readonly publishers: readonly Publisher[];
  /** Stops, and resolves with the acknowledged messages that are missing, as `stream/sequence`. */
  readonly lost: () => Promise<readonly string[]>;
  /** Stops, and throws unless each stream holds its acknowledged messages in order, and no other. */
  readonly expectEachOnce: () => Promise<void>;
  readonly close: () => Promise<void>;
}

/** Starts a publisher for each of these streams of the account APP. */
export async function startPublishers(
  cluster: Cluster,
  streams: readonly string[],
  { suffix = '', sendsOnce = false, ...options }: TrafficOptions = {},
): Promise<Traffic> {
  const connection = await connectAs(cluster, 'app');
  const jetStream = connection.jetstream();
  const publishers = streams.map((name) => {
    const send = (body: string) =>
      jetStream.publish(name + suffix, body, sendsOnce ? { timeout: 5000 } : { msgID: body, timeout: 500 });
    return new Publisher(name, { send, pauseMs: 100, ...(!sendsOnce && { retryMs: 100 }), ...options });
  });
  for (const publisher of publishers) publisher.start();
  const stop = () => Promise.all(publishers.map((publisher) => publisher.stop()));

  /** A leader election may happen during the read, so it is repeated until there is a response. */
  async function read(stream: string, seq: number): Promise<string | null> {
    const subject = `$JS.API.STREAM.MSG.GET.${stream}`;
    const ask = () => connection.request(subject, JSON.stringify({ seq }), { timeout: 5000 });
    const { message } = (await waitFor(ask, { what: subject, timeoutMs: 120_000 })).json<{
      message?: { data?: string };
    }>();
    return message === undefined ? null : atob(message.data ?? '');
  }

  async function lostBy({ name, acknowledged }: Publisher): Promise<string[]> {
    const lost: string[] = [];
    for (const [body, { seq }] of acknowledged) if ((await read(name, seq)) !== body) lost.push(`${name}/${seq}`);
    return lost;
  }

  async function close(): Promise<void> {
    for (const publisher of publishers) publisher.close();
    await connection.close();
  }

  return {
    publishers,
    close,
    async lost() {
      await stop();
      return (await Promise.all(publishers.map(lostBy))).flat();
    },
    async expectEachOnce() {
      await stop();
      for (const { name, acknowledged, longestWait } of publishers) {
        console.log(`${name}: ${acknowledged.size} messages, longest pause ${Math.round(longestWait)} ms`);
        const { state } = (await askApp(cluster, `STREAM.INFO.${name}`)) as { state: { last_seq: number } };
        const stored: (string | null)[] = [];
        for (let seq = 1; seq <= state.last_seq; seq += 1) stored.push(await read(name, seq));
        deepStrictEqual(stored, [...acknowledged.keys()]);
      }
      await close();
    },
  };
}

/** Creates streams with these replica counts, and publishes to them. The result stops that, and expects each message once. */
export async function startCountedTraffic(
  cluster: Cluster,
  streams: Readonly<Record<string, number>>,
): Promise<() => Promise<void>> {
  for (const [name, replicas] of Object.entries(streams))
    await createStream(cluster, { name, subjects: [name], num_replicas: replicas, duplicate_window: 1200e9 });
  return (await startPublishers(cluster, Object.keys(streams))).expectEachOnce;
}

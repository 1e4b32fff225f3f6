/** Applications that know what became of their messages. They use none of Conclave's code, and so can judge it. */
import { jetstream } from '@nats-io/jetstream';
import { headers, type NatsConnection } from '@nats-io/transport-node';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectNatsJs, startWorker, type WorkerApplication, type WorkerKind } from '#testing/resend/applications.ts';
import { Publisher } from '#testing/traffic.ts';

/** Where applications connect, and the stream that they use there. */
export interface Home {
  readonly cluster: Cluster;
  readonly server: string;
  readonly login: LoginName;
  readonly stream: string;
}

export interface ReadMessage {
  readonly seq: number;
  readonly time: string;
  readonly body: string;
  /** All of it but the sequence. */
  readonly content: string;
}

/** Each consumer has a subject of its own, so that they suit a work queue too. */
export const workers = {
  go: { library: 'nats.go', style: 'consume' },
  js: { library: 'nats.js', style: 'consume' },
  push: { library: 'nats.go', style: 'push' },
} as const satisfies Record<string, WorkerKind>;
const consumerNames = Object.keys(workers) as (keyof typeof workers)[];

export async function ask(client: NatsConnection, what: string, body?: object): Promise<Record<string, unknown>> {
  const send = async () => {
    const reply = (await client.request(`$JS.API.${what}`, body ? JSON.stringify(body) : '', { timeout: 3000 })).json<
      Record<string, unknown>
    >();
    if ((reply['error'] as { code: number } | undefined)?.code === 503) throw new Error(JSON.stringify(reply));
    return reply;
  };
  return waitFor(send, { what });
}

export async function readAll(client: NatsConnection, stream: string, filter = '>'): Promise<readonly ReadMessage[]> {
  const all: ReadMessage[] = [];
  for (;;) {
    const reply = await ask(client, `STREAM.MSG.GET.${stream}`, {
      seq: (all.at(-1)?.seq ?? 0) + 1,
      next_by_subj: filter,
    });
    const message = reply['message'] as { seq: number; time: string; data: string } | undefined;
    if (message === undefined) return all;
    const { seq, ...rest } = message;
    all.push({ seq, time: message.time, body: atob(message.data), content: JSON.stringify(rest) });
  }
}

/** One publisher, which repeats each message until a stream has acknowledged it, and three workers. */
export class Applications {
  readonly publisher: Publisher;
  hasIds = true;
  readonly #workers: WorkerApplication[] = [];
  readonly #clients: NatsConnection[] = [];

  /** `prefix` begins its subjects, and `name` its bodies. */
  constructor(
    readonly prefix: string,
    readonly name = prefix,
  ) {
    const send = (body: string, number: number, attempt: number) => {
      const own = headers();
      for (const value of ['one', 'two']) own.append('Tag', value);
      const client = this.#clients[attempt % this.#clients.length]!;
      const options = { ...(this.hasIds && { msgID: body }), headers: own, timeout: 1000, retries: 0 };
      return jetstream(client).publish(`${prefix}.${consumerNames[number % 3]}`, body, options);
    };
    this.publisher = new Publisher(name, { send, pauseMs: 4, retryMs: 20 });
  }

  /** The publisher tries each of its connections in turn, as one would that is being moved. */
  async connect({ cluster, server, login }: Home): Promise<NatsConnection> {
    const client = await connectNatsJs(cluster, server, login);
    this.#clients.push(client);
    return client;
  }

  async create(client: NatsConnection, name: string, config: object): Promise<void> {
    const created = [await ask(client, `STREAM.CREATE.${name}`, { name, subjects: [`${this.prefix}.*`], ...config })];
    for (const consumer of consumerNames) {
      const pushed = consumer === 'push' && { deliver_subject: `to.${this.prefix}` };
      const own = {
        durable_name: consumer,
        ack_policy: 'explicit',
        filter_subject: `${this.prefix}.${consumer}`,
        ...pushed,
      };
      created.push(await ask(client, `CONSUMER.CREATE.${name}.${consumer}`, { stream_name: name, config: own }));
    }
    for (const reply of created) if ('error' in reply) throw new Error(JSON.stringify(reply));
  }

  /** What the stream holds for the workers. */
  async stored(client: NatsConnection, stream: string): Promise<readonly ReadMessage[]> {
    const all = await Promise.all(consumerNames.map((one) => readAll(client, stream, `${this.prefix}.${one}`)));
    return all.flat().sort((a, b) => a.seq - b.seq);
  }

  /** Starts them anew, and leaves running those that are. */
  async startWorkers(home: Home): Promise<void> {
    for (const consumer of consumerNames)
      this.#workers.push(await startWorker(workers[consumer], { ...home, consumer }));
  }

  async stopWorkers(): Promise<void> {
    for (const worker of this.#workers) await worker.stop();
  }

  /** By body, how often the workers have processed it. */
  get processed(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const [body, replies] of this.#workers.flatMap(({ accepted }) => [...accepted]))
      counts.set(body, (counts.get(body) ?? 0) + replies.length);
    return counts;
  }

  get unprocessed(): readonly string[] {
    const { processed } = this;
    return [...this.publisher.acknowledged.keys()].filter((body) => !processed.has(body));
  }

  get repeats(): number {
    return [...this.processed.values()].reduce((sum, count) => sum + count - 1, 0);
  }

  async stop(): Promise<void> {
    this.publisher.close();
    await this.stopWorkers();
    await Promise.all(this.#clients.splice(0).map((client) => client.close()));
  }
}

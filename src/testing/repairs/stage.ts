import { randomBytes } from 'node:crypto';
import { headers, type NatsConnection } from 'nats.ws';
import { expect } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { operate } from '#testing/engine/operate.ts';
import { ReplicaLab } from '#testing/findings/replica-lab.ts';

/** Each message can be told from its sequence alone. */
const bodyOf = (sequence: number) => String(sequence).padEnd(1000, '.');

interface Sending {
  readonly client?: NatsConnection;
  /** The size of an extra header, in bytes. It is random, because the Raft log is compressed. */
  readonly padding?: number;
}

/** The servers of one rehearsal, with the stream `S` of the account `APP`. Clients use `n1`, which is never lost. */
export class Stage {
  readonly lab: ReplicaLab;
  /** How many messages have been acknowledged. */
  published = 0;

  private constructor(
    readonly line: Line,
    readonly cluster: Cluster,
    /** A server reads changes to these when it starts. */
    readonly options: ClusterOptions,
    readonly client: NatsConnection,
  ) {
    this.lab = new ReplicaLab(cluster);
  }

  static async start(line: Line, own: Partial<ClusterOptions>): Promise<Stage> {
    const options = { binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'], ...own };
    const cluster = await startCluster(options);
    await cluster.waitUntilHealthy(60_000);
    return new Stage(line, cluster, options, await connectAs(cluster, 'app', [cluster.server('n1')]));
  }

  async publish(count: number, sending: Sending = {}): Promise<void> {
    for (let sent = 0; sent < count; sent += 1)
      await waitFor(() => this.publishOnce(sending), {
        what: 'a message is stored',
        intervalMs: 250,
        timeoutMs: 60_000,
      });
  }

  /** Can be repeated: the message has an ID. */
  async publishOnce({ client = this.client, padding }: Sending = {}): Promise<number> {
    const sequence = this.published + 1;
    const options = { msgID: String(sequence), headers: headers() };
    if (padding !== undefined) options.headers.set('Padding', randomBytes(padding / 2).toString('hex'));
    await client.jetstream().publish('S.x', bodyOf(sequence), options);
    return (this.published = sequence);
  }

  /** As the monitoring ports report them, independent of Conclave. */
  replicas() {
    return operate(
      this.line,
      () => this.cluster,
      () => Promise.reject(new Error('no commands')),
    ).copies('S');
  }

  /** Waits until this many replicas hold the same number of messages, and returns that number. */
  async count(replicas: number): Promise<number> {
    const agreed = async () => {
      const held = await this.replicas();
      const [first] = held;
      if (first && held.length === replicas && held.every(({ messages }) => messages === first.messages)) return first;
      throw new Error(JSON.stringify(held));
    };
    return (await waitFor(agreed, { what: `${replicas} equal replicas`, intervalMs: 500, timeoutMs: 60_000 })).messages;
  }

  /** Reads every message from the leader, and returns how many have the body that was published. */
  async intact(): Promise<number> {
    const { streams } = await this.client.jetstreamManager({ timeout: 20_000 });
    const { state } = await streams.info('S', { deleted_details: true });
    if (state.messages === 0) return 0;
    const sequences = Array.from({ length: state.last_seq - state.first_seq + 1 }, (_, at) => state.first_seq + at);
    // Absent if there are none, which a Set accepts.
    const deleted = new Set(state.deleted);
    const stored = sequences.filter((seq) => !deleted.has(seq));
    const read = await Promise.all(stored.map((seq) => streams.getMessage('S', { seq })));
    expect(read.filter((message) => message.string() !== bodyOf(message.seq))).toEqual([]);
    return read.length;
  }

  async end(): Promise<void> {
    await this.client.close();
    await this.cluster.dispose();
  }
}

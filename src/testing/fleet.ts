import type { NatsConnection } from 'nats.ws';

/** One account with few streams and a consumer for each device. */
export class Fleet {
  static readonly streams = 41;
  /** Has no consumer. */
  static readonly smallStream = 'FLEET_0';
  consumers = 0;

  constructor(readonly connection: NatsConnection) {}

  static streamOf(device: number): string {
    return `FLEET_${1 + (device % (Fleet.streams - 1))}`;
  }

  async addStreams(from = 0, to = Fleet.streams, replicasOf: (index: number) => number = () => 3): Promise<void> {
    await inParallel(from, to, 8, (index) => {
      const name = `FLEET_${index}`;
      const limits = { max_msgs: 10_000, max_consumers: 100_000 };
      const config = { name, subjects: [`${name}.>`], storage: 'memory', num_replicas: replicasOf(index), ...limits };
      return this.ask(`STREAM.CREATE.${name}`, config);
    });
  }

  async growTo(consumers: number, more: (device: number) => object = () => ({})): Promise<void> {
    await inParallel(this.consumers, consumers, 64, (device) =>
      this.addConsumer(Fleet.streamOf(device), `device-${device}`, more(device)),
    );
    this.consumers = consumers;
  }

  addConsumer(stream: string, name: string, more: object = {}): Promise<void> {
    const own = { name, durable_name: name, filter_subject: `${stream}.${name}` };
    const config = { ...own, ack_policy: 'explicit', num_replicas: 1, mem_storage: true, ...more };
    return this.ask(`CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config });
  }

  async ask(what: string, body?: object): Promise<void> {
    const reply = await this.connection.request(`$JS.API.${what}`, body && JSON.stringify(body), { timeout: 60_000 });
    const { error } = reply.json<{ error?: { description: string } }>();
    if (error) throw new Error(`${what}: ${error.description}`);
  }
}

async function inParallel(
  from: number,
  to: number,
  width: number,
  run: (index: number) => Promise<void>,
): Promise<void> {
  let next = from;
  const work = async () => {
    while (next < to) await run(next++);
  };
  await Promise.all(Array.from({ length: width }, work));
}

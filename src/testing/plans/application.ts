/** The publisher and the workers of a case. They write down what the servers acknowledged. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Msg } from 'nats.ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import {
  placementOn,
  readerSettings,
  second,
  streamSettings,
  topics,
  type SceneConsumer,
  type StreamScene,
  type Topic,
} from './case.ts';
import { originOf } from './edits.ts';
import type { NotedDelivery, ApplicationLog } from './evidence.ts';
import type { Oracle } from './oracle.ts';
import type { PlanWorld } from './world.ts';

/** In ms. The traffic slows down, so that a long round does not fill its streams. */
const firstPause = 300;

export class Application {
  readonly ledger: ApplicationLog;

  constructor(
    private readonly world: PlanWorld,
    private readonly scene: StreamScene,
  ) {
    this.ledger = { published: [], deliveries: new Map(scene.readers.map(({ name }) => [name, new Map()])) };
  }

  /** Creates the stream on the scene's servers, with its consumers, messages and deliveries. */
  async setUp(oracle: Oracle): Promise<void> {
    const { insist } = this.world;
    const { name, members, readers, messages, settings } = this.scene;
    const config = streamSettings(this.scene);
    if ('mirror' in settings)
      await insist(`STREAM.CREATE.${originOf(name)}`, { name: originOf(name), subjects: [`${name}.*`] });
    await insist(`STREAM.CREATE.${name}`, { ...config, placement: placementOn(members) });
    await insist(`STREAM.UPDATE.${name}`, config);
    for (const reader of readers)
      await insist(`CONSUMER.CREATE.${name}.${reader.name}`, {
        stream_name: name,
        config: readerSettings(name, reader),
      });
    // Each replica of an interest stream discards what it receives before it has the consumers.
    const copies = readers.reduce((sum, one) => sum + Number(one.settings['num_replicas'] ?? members.length), 0);
    const isWhole = async () => (await oracle.replicas(name)).flatMap(({ consumers }) => consumers).length === copies;
    await waitFor(isWhole, { what: `the consumers of ${name} on their servers` });
    for (const topic of messages) await waitFor(() => this.publish(topic), { what: `a message in ${name}` });
    for (const reader of readers) await this.#deliver(reader);
  }

  /** Goes on until the signal. */
  async runTraffic(signal: AbortSignal): Promise<void> {
    const { traffic, readers } = this.scene;
    const repeat = async (step: (turn: number) => Promise<unknown>) => {
      for (let turn = 0; !signal.aborted; turn++) await Promise.all([step(turn), sleep(firstPause + turn * 10)]);
    };
    await Promise.all([
      traffic !== 'none' && repeat((turn) => this.publish(topics[turn % topics.length]!)),
      traffic === 'work' && repeat(() => this.#work(readers.at(-1)!)),
    ]);
  }

  /** A message without an acknowledgement is not sent again. */
  async publish(topic: Topic): Promise<boolean> {
    const { published } = this.ledger;
    const message = { id: published.length, topic, sentAt: Date.now(), seq: null };
    published.push(message);
    const body = String(message.id).padEnd(this.scene.bodyBytes);
    const reply = await this.#ask(`${this.scene.name}.${topic}`, body);
    const { seq = 0, error } = reply?.json<{ seq?: number; error?: unknown }>() ?? {};
    if (error !== undefined || seq === 0) return false;
    published[message.id] = { ...message, seq };
    return true;
  }

  async #deliver(reader: SceneConsumer): Promise<void> {
    const what = `a delivery of ${this.scene.name} to ${reader.name}`;
    const next = (more?: object) => waitFor(() => this.#fetch(reader, 10 * second, more), { what });
    const answer = (message: Msg, word: string) => waitFor(() => this.#ask(message.reply!, word), { what });
    const note = (message: Msg, fate: NotedDelivery['fate']) =>
      this.#note(reader, message, { fate, isConfirmed: true, isTraffic: false });
    if ('priority_groups' in reader.settings) note(await next({ group: 'g' }), 'outstanding');
    for (const fate of reader.fates) {
      const message = await next();
      note(message, fate);
      if (fate === 'acked' && reader.ackPolicy !== 'none') await answer(message, '+ACK');
      if (fate !== 'exhausted') continue;
      await answer(message, '-NAK');
      const again = await next();
      if (idOf(again.string()) !== idOf(message.string())) throw new Error(`${what} was not repeated`);
      await answer(again, '-NAK');
    }
  }

  async #work(reader: SceneConsumer): Promise<void> {
    const message = await this.#fetch(reader, second / 2);
    if (message === null) return;
    const isConfirmed = (await this.#ask(message.reply!, '+ACK')) !== null;
    this.#note(reader, message, { fate: 'acked', isConfirmed, isTraffic: true });
  }

  #note({ name }: SceneConsumer, message: Msg, delivery: Omit<NotedDelivery, 'isLate'>): void {
    const own = this.ledger.deliveries.get(name)!;
    // A delivery of only the headers has no body, but the subject for its acknowledgement has the sequence.
    const bySequence = () =>
      this.ledger.published.findLastIndex(({ seq }) => String(seq) === message.reply!.split('.').at(-4));
    const id = message.data.length > 0 ? idOf(message.string()) : bySequence();
    // After a reset, a message can be acknowledged a second time.
    if (own.get(id)?.fate !== 'acked') own.set(id, { ...delivery, isLate: id < Math.max(...own.keys()) });
  }

  async #fetch({ name }: SceneConsumer, expires: number, more: object = {}): Promise<Msg | null> {
    const body = JSON.stringify({ batch: 1, expires, ...more });
    const { connection } = this.world;
    // A delivery keeps its own subject, so it cannot come to the inbox that requests share.
    const inbox = `pulled.${crypto.randomUUID()}`;
    const pulled = connection.subscribe(inbox, { max: 1, timeout: expires / 1e6 + 2000 });
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${this.scene.name}.${name}`, body, { reply: inbox });
    const first = await pulled[Symbol.asyncIterator]()
      .next()
      .catch(() => null);
    pulled.unsubscribe();
    // A status has no reply subject.
    return first?.done === false && first.value.reply ? first.value : null;
  }

  /** `null`: nobody responded. */
  #ask(subject: string, body: string): Promise<Msg | null> {
    return this.world.connection.request(subject, body, { timeout: 4000 }).catch(() => null);
  }
}

export const idOf = (body: string) => Number.parseInt(body, 10);

import { randomBytes } from 'node:crypto';
import { jetstream } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { expect, onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ConversionChoices, Handover } from '#domain/handovers/handover.ts';
import type { HandoverPlan } from '#domain/handovers/plan.ts';
import type { HandoverLab } from './lab.ts';
import { ask, readAll, Applications, workers, type Home, type ReadMessage } from './traffic.ts';

type Settings = Pick<ConversionChoices, 'storage' | 'retention'>;

export interface ConversionCase {
  /** A mirror copies only a large stream, and only if its messages have no IDs. */
  readonly isForMirror?: true;
  readonly from?: Partial<Settings> & Readonly<Record<string, unknown>>;
  readonly to: Partial<Settings> & { readonly renamed?: true; readonly login?: 'orders'; readonly cluster?: string };
}

export const keyOf = (name: string, account = 'APP', domain = '') =>
  streamKey(domainName(domain), accountId(account), streamName(name));

let cases = 0;

/** A stream under traffic, with a backlog and gaps, that is about to be converted. */
export class Conversion {
  readonly name = `S${(cases += 1)}`;
  readonly traffic = new Applications(this.name.toLowerCase());
  readonly choices: ConversionChoices;
  readonly old: Home;
  readonly next: Home;
  readonly #settings: Settings & { readonly num_replicas: number };
  readonly #deleted = new Set<string>();
  #clients: NatsConnection[] = [];
  #before: readonly ReadMessage[] = [];
  #ballast = 0;
  #config: object = {};

  constructor(lab: HandoverLab, { from, to, isForMirror }: ConversionCase) {
    this.traffic.hasIds = !isForMirror;
    const homeOf = (label: string) => {
      const cluster = lab.clusters[label]!;
      return { cluster, server: cluster.servers.at(-1)!.name, replicas: Math.min(3, cluster.servers.length) };
    };
    const [here, there] = [homeOf('home'), homeOf(to.cluster ?? 'home')];
    this.old = { ...here, login: 'app', stream: this.name };
    this.next = { ...there, login: to.login ?? 'app', stream: to.renamed ? `${this.name}_NEW` : this.name };
    this.#settings = { storage: 'file', retention: 'limits', num_replicas: here.replicas, ...from };
    const { storage = this.#settings.storage, retention = this.#settings.retention } = to;
    const end = { cluster: to.cluster ?? null, stream: keyOf(this.next.stream, this.next.login.toUpperCase()) };
    this.choices = { kind: 'convert', stream: keyOf(this.name), to: end, storage, retention, replicas: there.replicas };
    onTestFinished(async () => {
      await this.traffic.stop();
    });
  }

  async prepare(): Promise<this> {
    const { traffic, name } = this;
    const client = await traffic.connect(this.old);
    const description = { description: 'Kept', metadata: { team: 'shop' }, max_bytes: 40_000_000 };
    await traffic.create(client, name, { ...description, ...this.#settings });
    await traffic.publisher.publish(300);
    for (const seq of [1, 7, 8, 200]) await this.delete(client, seq);
    this.#before = await readAll(client, name);
    for (; !traffic.hasIds && this.#ballast < 20_000; this.#ballast += 500)
      await Promise.all(Array.from({ length: 500 }, () => jetstream(client).publish(`${traffic.prefix}.none`)));
    this.#config = (await ask(client, `STREAM.INFO.${name}`))['config'] as object;
    this.#clients = [client, await traffic.connect(this.next)];
    await traffic.startWorkers(this.old);
    traffic.publisher.start();
    await waitFor(() => traffic.processed.size > 300, { what: 'working applications' });
    return this;
  }

  /** Adds 30 MB that no consumer takes, so that a copy takes a while. */
  async addBallast(): Promise<void> {
    // Beside a limit, the plan would take the traffic to be of the ballast's size, and refuse to pause the consumers.
    this.#config = { ...this.#config, max_bytes: -1 };
    await ask(this.#clients[0]!, `STREAM.UPDATE.${this.name}`, this.#config);
    const body = randomBytes(100_000);
    for (let count = 0; count < 300; count += 1)
      await jetstream(this.#clients[0]!).publish(`${this.traffic.prefix}.none`, body);
    this.#ballast += 300;
  }

  async delete(client: NatsConnection, seq: number): Promise<void> {
    expect(await ask(client, `STREAM.MSG.DELETE.${this.name}`, { seq })).toMatchObject({ success: true });
    for (const [body, ack] of this.traffic.publisher.acknowledged) if (ack.seq === seq) this.#deleted.add(body);
  }

  /** Changes the copy's settings as a person would. The judge then expects them of the new stream. */
  async editCopy(change: object): Promise<void> {
    const [client, { stream }] = [this.#clients[1]!, this.next];
    const { config } = await ask(client, `STREAM.INFO.${stream}`);
    expect(await ask(client, `STREAM.UPDATE.${stream}`, { ...(config as object), ...change })).toMatchObject({
      config: change,
    });
    this.#config = { ...this.#config, ...change };
  }

  /** `mayRepeat`: a server was killed, which repeats deliveries by itself. */
  async judge(ended: Handover, plan: HandoverPlan, mayRepeat = false): Promise<void> {
    const { traffic, choices } = this;
    const isBack = ended.state === 'takenBack' || ended.isReturning;
    expect(ended).toMatchObject({ state: isBack && !ended.isReturning ? 'takenBack' : 'done', trouble: null });
    const [home, client] = isBack ? [this.old, this.#clients[0]!] : [this.next, this.#clients[1]!];
    // The plan has said that applications may need a restart. A push consumer takes only one subscriber.
    await traffic.publisher.stop();
    const forgetsIds = plan.figures?.kind === 'convert' && !plan.figures.keepsIds;
    if (!traffic.hasIds) expect(plan.figures).toMatchObject({ way: 'mirror' });
    if (
      !forgetsIds &&
      !mayRepeat &&
      !isBack &&
      choices.retention === 'limits' &&
      this.#settings.retention === 'limits'
    ) {
      const { body, seq } = this.#before.at(-1)!;
      const again = await jetstream(client).publish(`${traffic.prefix}.none`, body, { msgID: body });
      expect(again).toMatchObject({ duplicate: true, seq });
    }
    const isIdle = async (consumer: string) =>
      (await ask(client, `CONSUMER.INFO.${home.stream}.${consumer}`))['num_ack_pending'] === 0;
    const quiet = (timeoutMs: number) =>
      waitFor(async () => (await Promise.all(Object.keys(workers).map(isIdle))).every(Boolean), {
        what: 'idle consumers',
        timeoutMs,
      });
    await quiet(45_000);
    await traffic.stopWorkers();
    await waitFor(async () => !(await ask(client, `CONSUMER.INFO.${home.stream}.push`))['push_bound'], {
      what: 'a free push consumer',
    });
    await traffic.startWorkers(home);
    await traffic.publisher.publish(30);
    await expect
      .poll(() => traffic.unprocessed.filter((body) => !this.#deleted.has(body)), { timeout: 60_000 })
      .toEqual([]);
    if (!mayRepeat) expect(traffic.repeats).toBeLessThanOrEqual(ended.tally.redelivered);

    const changed = {
      name: home.stream,
      storage: choices.storage,
      retention: choices.retention,
      num_replicas: choices.replicas,
    };
    const { config } = await ask(client, `STREAM.INFO.${home.stream}`);
    expect(config).toEqual({ ...this.#config, ...(!isBack && changed) });
    const names = await Promise.all(this.#clients.map((one) => ask(one, 'STREAM.NAMES')));
    const related = new Set(
      names.flatMap(({ streams }) => (streams ?? []) as string[]).filter((one) => one.split('_')[0] === this.name),
    );
    const staysPut = this.next.stream === this.name && choices.to.cluster === null && this.next.login === 'app';
    const kept = ended.state === 'takenBack' ? [] : [staysPut ? `${this.name}_CONVERTING` : this.name];
    expect(related).toEqual(new Set([home.stream, ...kept]));
    for (const name of kept) {
      expect(await ask(this.#clients[0]!, `STREAM.INFO.${name}`)).toMatchObject({
        config: { metadata: { 'conclave.replaced-by': home.stream } },
      });
      await ask(this.#clients[0]!, `STREAM.DELETE.${name}`);
    }
    await this.#judgeConsumers(client, home.stream, isBack ? null : plan);
    if (this.#settings.retention === 'limits' && choices.retention === 'limits')
      await this.#judgeMessages(client, home.stream, mayRepeat && forgetsIds);
    await traffic.stopWorkers();
    await ask(client, `STREAM.DELETE.${home.stream}`);
  }

  /** An application's own call to create its consumer fails if the deliver policy has changed. */
  async #judgeConsumers(client: NatsConnection, stream: string, plan: HandoverPlan | null): Promise<void> {
    const named = plan?.notes.find(({ code }) => code === 'policyChanges')?.names ?? [];
    for (const consumer of Object.keys(workers)) {
      const info = await ask(client, `CONSUMER.INFO.${stream}.${consumer}`);
      expect(info['paused']).toBeUndefined();
      if (plan !== null && !named.includes(consumer)) expect(info['config']).toMatchObject({ deliver_policy: 'all' });
    }
  }

  /** `mayDouble`: a killed leader may have stored a message without acknowledging it, and the plan has said what follows. */
  async #judgeMessages(client: NatsConnection, stream: string, mayDouble: boolean): Promise<void> {
    const published = await this.traffic.stored(client, stream);
    const messages = published.length + this.#ballast;
    expect(await ask(client, `STREAM.INFO.${stream}`)).toMatchObject({ state: { messages } });
    const stored = mayDouble ? [...new Map(published.map((one) => [one.body, one])).values()] : published;
    const wanted = [...this.traffic.publisher.acknowledged].filter(([body]) => !this.#deleted.has(body));
    expect(stored.map(({ seq, body }) => `${seq} ${body}`).sort()).toEqual(
      wanted.map(([body, { seq }]) => `${seq} ${body}`).sort(),
    );
    const before = this.#before.filter(({ body }) => !this.#deleted.has(body));
    expect(stored.slice(0, before.length)).toEqual(before);
  }
}

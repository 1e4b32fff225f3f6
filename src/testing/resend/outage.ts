import { setTimeout as delay } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { expect } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { allFailures } from '#domain/failures/listing.ts';
import type { TrackedRef } from '#domain/failures/tracked-message.ts';
import { startWorker, type WorkerApplication, type WorkerKind } from './applications.ts';
import { failuresOf, isOfferKnown } from './resend-steps.ts';
import type { ResendLab } from './served-cluster.ts';

export type OutageCase = WorkerKind & {
  readonly retention: 'limits' | 'interest' | 'workqueue';
  /** `alone`: no other consumer takes the subject. `named`: one does, and gets duplicates. `direct`: it gets none. */
  readonly way: 'alone' | 'named' | 'direct';
  /** The stream's duplicate window is too short to rely on. */
  readonly forgetsIds?: true;
};

/** The server that leads at first, and that a test may kill. Applications use the other two. */
export const firstLeader = 'n1';

const refOf = ({ account, id }: TrackedRef) => ({ account, id });
const textOf = (preview: unknown) => /bad-\d+/.exec(JSON.stringify(preview))?.[0] ?? '';
const second = 1_000_000_000;
/**
 * Servers remove failed messages 5 to 9 s after a stream is created, and then every two minutes, without a sign that
 * could be waited for. What fails just before cannot be kept any more, so these messages fail in between (ms).
 */
const firstInterestCheck = 10_000;

/** One R3 stream whose worker fails every tenth message, from its creation to the count of what was processed. */
export class Outage {
  run = '';
  readonly title: string;
  readonly filter;
  readonly #stream;
  readonly #bodies: string[] = [];
  readonly #workers: WorkerApplication[] = [];
  #live: Promise<void> | null = null;
  #isLive = false;
  #dismissed = 0;

  constructor(
    private readonly served: ResendLab,
    private readonly client: NatsConnection,
    readonly name: string,
    readonly kind: OutageCase,
    readonly failures: number,
  ) {
    this.title = `${kind.library} ${kind.style}, ${kind.retention}, ${kind.way}`;
    this.#stream = streamKey(domainName(''), accountId('APP'), streamName(name));
    this.filter = { consumer: consumerKey(this.#stream, consumerName('A')) };
  }

  get worker(): WorkerApplication {
    return this.#workers[0]!;
  }

  /** Resolves when the failures are listed, and the worker is mended. `every`: one of so many messages fails. */
  async fail(every = 10): Promise<void> {
    const { served, name, kind } = this;
    const { retention, style, way } = kind;
    const settings = { retention, num_replicas: 3, ...(kind.forgetsIds && { duplicate_window: second }) };
    await this.#api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.*`], ...settings });
    const firstCheck = delay(retention === 'limits' ? 0 : firstInterestCheck);
    const push = style.includes('push') && {
      deliver_subject: `deliver.${name}`,
      ...(style === 'push to a group' ? { deliver_group: 'all' } : { flow_control: true, idle_heartbeat: second }),
    };
    await this.#addWorker('A', kind, 'n2', { filter_subject: `${name}.a`, ...push });
    const other = { filter_subject: way === 'alone' ? `${name}.b` : `${name}.*` };
    await (await this.#addWorker('B', { library: 'nats.go', style: 'consume' }, 'n3', other)).mend();
    await waitFor(() => served.stream(name)?.config, { what: `the service knows ${name}` });
    if (retention !== 'limits') {
      const keep = { stream: this.#stream, limits: { maxAge: 3600 * second, maxBytes: 2 ** 24 } };
      await expect.poll(() => served.call('keepFailures', keep)).toEqual({ kind: 'done' });
    }
    await firstCheck;

    const bodies = Array.from({ length: every * this.failures }, (_, n) => `${n % every === 0 ? 'bad' : 'good'}-${n}`);
    for (let from = 0; from < bodies.length; from += 200)
      await Promise.all(bodies.slice(from, from + 200).map((body) => this.#publish(body)));
    await served.listed(this.filter, { waiting: this.failures });
    await this.worker.mend();
  }

  async moveLeaders(): Promise<void> {
    for (const [kind, name] of [
      ['STREAM', this.name],
      ['CONSUMER', `${this.name}.A`],
    ]) {
      const isMoved = async () => {
        const { cluster } = await this.#api(`${kind}.INFO.${name}`);
        if (cluster?.leader === firstLeader) return true;
        await this.#api(`${kind}.LEADER.STEPDOWN.${name}`, { placement: { preferred: firstLeader } });
        return false;
      };
      await waitFor(isMoved, { what: `${firstLeader} leads ${name}`, intervalMs: 500 });
    }
  }

  /** Publishes good messages until the count is taken. */
  startLiveTraffic(): void {
    this.#isLive = true;
    this.#live ??= (async () => {
      let sent = 0;
      while (this.#isLive) await Promise.all([this.#publish(`live-${sent++}`), delay(100)]);
    })();
  }

  plan(rate: number | null) {
    const choices = { isDirect: this.kind.way === 'direct', removesOriginals: true, rate };
    const source = this.run === '' ? failuresOf(this.filter) : ({ kind: 'rest', run: this.run } as const);
    return this.served.plan(source, choices, (plan) => !choices.isDirect || isOfferKnown(plan));
  }

  /** Starts the run, if its plan says what the case expects. */
  async send(rate: number | null): Promise<void> {
    const plan = await this.plan(rate);
    const { failures } = this;
    const duplicates = plan.publishing.flatMap(({ receivers }) => receivers).filter((one) => one.duplicates > 0);
    const named = { consumer: consumerKey(this.#stream, consumerName('B')), messages: failures, duplicates: failures };
    expect([plan.messages, plan.skipped], this.title).toEqual([failures, {}]);
    expect(duplicates, this.title).toEqual(this.kind.way === 'named' ? [named] : []);
    this.run = await plan.start();
  }

  /**
   * A direct delivery, or its answer, can be lost with the server that carries it. Does what a person would do about those:
   * dismisses the ones that the worker has processed, and sends the others again. Returns how many there were.
   */
  async settleLost(): Promise<number> {
    const { served, filter } = this;
    const lost = async (state: 'unknown' | 'failedAgain') => (await served.list({ ...filter, state })).rows;
    const [unknown, failed] = [await lost('unknown'), await lost('failedAgain')];
    const { previews } = await served.call('previewFailures', unknown.map(refOf));
    const arrived = previews.filter(({ preview }) => this.worker.accepted.has(textOf(preview)));
    const all = { ...allFailures, ...filter };
    const until = localMs(Date.now());
    await served.call('dismissFailures', { filter: all, only: arrived.map(refOf), until, isDismissed: true });
    this.#dismissed = arrived.length;
    const only = [...failed, ...unknown.filter(({ id }) => !arrived.some((one) => one.id === id))].map(refOf);
    if (only.length > 0)
      await (await served.plan({ kind: 'failures', filter: all, only }, { isDirect: true }, isOfferKnown)).start();
    return unknown.length + failed.length;
  }

  /**
   * Waits until all is processed, and returns how many bodies each worker has accepted once, twice and so on. After an
   * election a server may deliver one stored message again, which `withRedeliveries` counts too.
   */
  async count(withRedeliveries: boolean) {
    await this.served.listed(this.filter, { processed: this.failures - this.#dismissed });
    this.#isLive = false;
    await this.#live;
    const isIdle = async (consumer: string) => {
      const info = await this.#api(`CONSUMER.INFO.${this.name}.${consumer}`);
      return info.num_pending === 0 && info.num_ack_pending === 0;
    };
    await waitFor(async () => (await isIdle('A')) && isIdle('B'), { what: `idle: ${this.title}`, timeoutMs: 90_000 });
    const tally = ({ accepted }: WorkerApplication) => {
      const times: Record<string, number> = {};
      for (const body of this.#bodies) {
        const replies = accepted.get(body) ?? [];
        const key = `${body.split('-')[0]} x${withRedeliveries ? replies.length : new Set(replies.map(storedAs)).size}`;
        times[key] = (times[key] ?? 0) + 1;
      }
      return times;
    };
    const some = (word: string) => this.#bodies.filter((body) => body.startsWith(word)).length;
    const expected = (bad: number, others: number) => ({
      [`bad x${bad}`]: this.failures,
      ...(some('good') > 0 && { [`good x${others}`]: some('good') }),
      [`live x${others}`]: some('live'),
    });
    const { way } = this.kind;
    const ofOther = way === 'alone' ? expected(0, 0) : expected(way === 'named' ? 2 : 1, 1);
    return { found: this.#workers.map(tally), expected: [expected(1, 1), ofOther] };
  }

  async stored() {
    return (await this.#api(`STREAM.INFO.${this.name}`)).state;
  }

  async stop(): Promise<void> {
    this.#isLive = false;
    await this.#live;
    for (const worker of this.#workers) await worker.stop();
  }

  async #addWorker(consumer: string, kind: WorkerKind, server: string, more: object): Promise<WorkerApplication> {
    const { name: stream, served } = this;
    const config = { durable_name: consumer, ack_policy: 'explicit', max_deliver: 3, ack_wait: 15 * second, ...more };
    await this.#api(`CONSUMER.DURABLE.CREATE.${stream}.${consumer}`, { stream_name: stream, config });
    await this.#api(`CONSUMER.INFO.${stream}.${consumer}`);
    const worker = await startWorker(kind, { cluster: served.cluster, server, stream, consumer });
    this.#workers.push(worker);
    return worker;
  }

  async #publish(body: string): Promise<void> {
    this.#bodies.push(body);
    const publish = () => jetstream(this.client).publish(`${this.name}.a`, body, { msgID: body });
    await waitFor(publish, { what: `${body} is stored`, timeoutMs: 60_000 });
  }

  #api(what: string, body?: object): Promise<ApiAnswer> {
    const ask = async () => {
      const response = await this.client.request(`$JS.API.${what}`, body && JSON.stringify(body), { timeout: 3000 });
      const answer = response.json<ApiAnswer>();
      if (answer.error) throw new Error(answer.error.description);
      return answer;
    };
    return waitFor(ask, { what, timeoutMs: 60_000 });
  }
}

interface ApiAnswer {
  readonly error?: { readonly description: string };
  readonly cluster?: { readonly leader?: string };
  readonly state?: { readonly messages: number; readonly consumer_count: number };
  readonly num_pending?: number;
  readonly num_ack_pending?: number;
}

/** The stream, the consumer and the stream's sequence, from an ack subject. */
function storedAs(reply: string): string {
  const [stream, consumer, , sequence] = reply.split('.').slice(-7);
  return `${stream} ${consumer} ${sequence}`;
}

import type { Cancel } from '#domain/base/clock.ts';
import { accountInKey, consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { isPush } from '#domain/config/consumer/fields.ts';
import type { DirectOffer } from '#domain/failures/resend.ts';
import type { DestinationConsumer } from '#domain/failures/routing.ts';
import { isServerSubject } from '#domain/session/access/server-subject.ts';
import { subjectOf } from '#transport/account-client.ts';
import { overhear } from '#transport/account-overhear.ts';
import type { Subject } from '#transport/subject.ts';
import type { Unsubscribe } from '#transport/transport.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';

/** The client libraries with which direct delivery has been tried, by the names that they give the server. */
const provenLibraries: readonly string[] = ['go', 'nats.js', 'nats.ws'];
/** So many pulls in a row, each with an inbox of its own, show that no worker keeps one. */
const maxSingleUseInboxes = 3;
const maxInboxes = 200;
/** How long the servers' word on who subscribes to an inbox holds (ms). */
const checkPeriod: DurationMs = 5000;

/**
 * Finds the subjects on which the workers of one consumer take any number of messages: a push consumer's deliver subject,
 * or an inbox that a worker uses for one pull after another. An inbox for a single pull has no room for an extra message.
 */
export class Workers {
  /** Empty unless direct delivery is offered. */
  inboxes: readonly Subject[] = [];
  /** How many pulls have named each inbox, the latest last. */
  readonly #pulls = new Map<string, number>();
  #unsubscribe: Unsubscribe | null = null;
  #isDenied = false;
  #checked: { readonly at: LocalMs; readonly offer: DirectOffer } | null = null;

  constructor(
    private readonly deps: PipelineDeps,
    private readonly host: Pick<FailureHost, 'subscribersOf'>,
  ) {}

  async offer(consumer: DestinationConsumer): Promise<DirectOffer> {
    const obstacle = obstacleOf(consumer) ?? (isPush(consumer.config) ? null : this.#watchPulls(consumer.key));
    if (obstacle !== null) {
      this.inboxes = [];
      return obstacle;
    }
    const now = this.deps.clock.now();
    if (this.#checked === null || now - this.#checked.at >= checkPeriod)
      this.#checked = { at: now, offer: await this.#check(consumer) };
    return this.#checked.offer;
  }

  /** Call when a delivery has found nobody. */
  doubt(): void {
    this.#checked = null;
  }

  stop(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = null;
  }

  /** `null`: some inbox has been used twice. */
  #watchPulls(consumer: ConsumerKey): DirectOffer | null {
    const { stream, name } = consumerPlace(consumer);
    const place = streamPlace(stream);
    const transport = this.deps.senders.own(place.account);
    const on = subjectOf(`$JS.API.CONSUMER.MSG.NEXT.${place.name}.${name}`);
    if (transport === null || on === null || this.#isDenied) return { kind: 'cannotWatch' };
    if (this.#unsubscribe === null) {
      const ended = (why: string) => {
        this.stop();
        this.#isDenied = why === 'denied';
      };
      const watched = overhear(transport, on, { message: ({ reply }) => this.#count(reply), ended });
      this.#unsubscribe = watched.ok ? watched.value : null;
    }
    if (this.#reused.length > 0) return null;
    return { kind: this.#pulls.size >= maxSingleUseInboxes ? 'shortLivedInboxes' : 'watching' };
  }

  #count(inbox: string): void {
    const pulls = (this.#pulls.get(inbox) ?? 0) + 1;
    if (pulls === 2) this.doubt();
    this.#pulls.delete(inbox);
    this.#pulls.set(inbox, pulls);
    if (this.#pulls.size > maxInboxes) this.#pulls.delete(this.#pulls.keys().next().value ?? '');
  }

  get #reused(): readonly string[] {
    return [...this.#pulls].flatMap(([inbox, pulls]) => (pulls > 1 ? [inbox] : []));
  }

  /** Asks the servers who subscribes to the latest few inboxes. */
  async #check({ key, config }: DestinationConsumer): Promise<DirectOffer> {
    const candidates = isPush(config) ? [config.deliverSubject] : this.#reused.slice(-3);
    const proven: Subject[] = [];
    let unproven: readonly string[] | null = null;
    for (const text of candidates) {
      const inbox = isServerSubject(text) ? null : subjectOf(text);
      const clients = inbox === null ? [] : await this.host.subscribersOf(accountInKey(key), inbox);
      const libraries = clients?.filter(({ isOwn }) => !isOwn).map(({ language }) => language ?? '');
      const others = libraries?.filter((library) => !provenLibraries.includes(library));
      if (inbox === null || libraries?.length === 0) this.#pulls.delete(text);
      else if (others?.length === 0) proven.push(inbox);
      else unproven = [...new Set(others)].filter((library) => library !== '');
    }
    this.inboxes = proven;
    if (proven.length > 0) return { kind: 'offered' };
    if (unproven !== null) return { kind: 'library', names: unproven };
    return { kind: isPush(config) ? 'noWorker' : 'watching' };
  }
}

function obstacleOf({ config, isPaused }: DestinationConsumer): DirectOffer | null {
  // Only an acknowledgement of its own tells what has become of a message.
  if (config.ackPolicy !== 'explicit') return { kind: 'ackPolicy' };
  if (config.priorityGroups.length > 0) return { kind: 'priorityGroups' };
  return isPaused ? { kind: 'paused' } : null;
}

/** How long the pulls of a consumer are watched after a plan or a run last needed them (ms). */
const watchedFor: DurationMs = 120_000;

/** The workers of the consumers that plans and runs are about. */
export class WorkerWatch {
  readonly #watched = new Map<ConsumerKey, { readonly workers: Workers; readonly cancel: Cancel }>();

  constructor(
    private readonly deps: PipelineDeps,
    private readonly host: Pick<FailureHost, 'subscribersOf'>,
  ) {}

  of(consumer: ConsumerKey): Workers {
    const known = this.#watched.get(consumer);
    known?.cancel();
    const workers = known?.workers ?? new Workers(this.deps, this.host);
    this.#watched.set(consumer, { workers, cancel: this.deps.clock.after(watchedFor, () => this.#end(consumer)) });
    return workers;
  }

  stop(): void {
    for (const consumer of this.#watched.keys()) this.#end(consumer);
  }

  #end(consumer: ConsumerKey): void {
    const known = this.#watched.get(consumer);
    known?.cancel();
    known?.workers.stop();
    this.#watched.delete(consumer);
  }
}

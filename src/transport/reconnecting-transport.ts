import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { exchange } from './exchange.ts';
import type { Dial, ServerLink } from './link.ts';
import { LinkSubscriptions } from './link-subscriptions.ts';
import { Listeners } from './listeners.ts';
import type { Reconnector } from './reconnector.ts';
import { subject as build, type Subject } from './subject.ts';
import type {
  AnsweredRequest,
  ChangeOptions,
  ConnectedServer,
  Gathered,
  GatherOptions,
  LinkProblem,
  Reply,
  RequestOptions,
  SubscriptionHandler,
  Traffic,
  Transport,
  TransportError,
  Unsubscribe,
} from './transport.ts';

export interface ReconnectingTransportOptions {
  readonly keeper: Reconnector;
  readonly dialWith: (credentials: Credentials) => Dial;
  readonly clock: Clock;
  /** Tokens of the inbox prefix. */
  readonly inboxPrefix: readonly string[];
  readonly maxReplyBytes: number;
}

/** Implements {@link Transport} over the reconnector's current link. */
export class ReconnectingTransport implements Transport {
  readonly #keeper: Reconnector;
  readonly #options: ReconnectingTransportOptions;
  readonly #subscriptions = new Set<Subscription>();
  readonly #ofLinks = new WeakMap<ServerLink, LinkSubscriptions>();
  readonly #answered = new Listeners<[request: AnsweredRequest]>();
  readonly onAnswered = this.#answered.on;
  #requests = 0;
  #bytesIn = 0;

  constructor(options: ReconnectingTransportOptions) {
    this.#options = options;
    this.#keeper = options.keeper;
    this.#keeper.onLink((link, replaced) => {
      const earlier = [...this.#subscriptions].map(({ detach }) => detach);
      this.#subscriptions.forEach((subscription) => this.#attach(subscription, link));
      if (replaced === null) return;
      // The subscriptions overlap until the new ones are in place and the old ones have delivered all before that.
      const release = () => earlier.forEach((detach) => detach());
      link
        .ping()
        .then(() => replaced.ping())
        .then(release, release);
    });
  }

  get state(): ConnectionState {
    return this.#keeper.states.state;
  }

  get link(): ServerLink | null {
    return this.#keeper.link;
  }

  get server(): ConnectedServer | null {
    return this.#keeper.link?.server ?? null;
  }

  get problem(): LinkProblem | null {
    return this.#keeper.problem;
  }

  get nextAttemptIn(): DurationMs | null {
    return this.#keeper.nextAttemptIn;
  }

  get givenUp(): readonly Subject[] | null {
    const { link } = this.#keeper;
    return link?.isLimited ? this.#subscriptionsOf(link).givenUp : null;
  }

  onState(listener: (state: ConnectionState) => void): Unsubscribe {
    return this.#keeper.states.onChange(listener);
  }

  async gather(subject: Subject, body: string, options: GatherOptions): Promise<Result<Gathered, TransportError>> {
    const { link, states } = this.#keeper;
    if (options.signal?.aborted) return err({ code: 'aborted' });
    if (states.state === 'closed') return err({ code: 'closed' });
    if (link === null) return err({ code: 'notConnected' });
    const bytes = new TextEncoder().encode(body);
    if (bytes.byteLength > link.maxPayload) return err({ code: 'requestTooLarge', limitBytes: link.maxPayload });
    this.#requests += 1;
    const { clock, maxReplyBytes } = this.#options;
    const inbox = () => this.inbox();
    const received = (size: number) => void (this.#bytesIn += size);
    const result = await exchange({ link, inbox, states, clock, maxReplyBytes, received }, subject, bytes, options);
    // A timeout is caused by either the cluster or the link. Probe to find out which.
    if (!result.ok && result.error.code === 'timeout') void this.#keeper.probe();
    if (result.ok) this.#answered.emit({ subject, body: bytes, replies: result.value.replies });
    return result;
  }

  async request(subject: Subject, body: string, options: RequestOptions): Promise<Result<Reply, TransportError>> {
    const gathered = await this.gather(subject, body, { ...options, expect: 1 });
    if (!gathered.ok) return gathered;
    const [reply] = gathered.value.replies;
    return reply ? ok(reply) : err(gathered.value.damaged[0] ?? { code: 'damaged' });
  }

  async sendChange(subject: Subject, body: string, options: ChangeOptions): Promise<Result<Reply, TransportError>> {
    if (this.state !== 'live') return err({ code: 'notLive', state: this.state });
    const gathered = await this.gather(subject, body, { expect: 1, ...options });
    if (!gathered.ok && neverArrived(gathered.error)) return gathered;
    const last = gathered.ok ? gathered.value.replies.at(-1) : undefined;
    return last ? ok(last) : err({ code: 'outcomeUnknown' });
  }

  subscribe(subject: Subject, handler: SubscriptionHandler): Unsubscribe {
    const subscription: Subscription = { subject, handler, detach: () => undefined };
    this.#subscriptions.add(subscription);
    const { link } = this.#keeper;
    if (link) this.#attach(subscription, link);
    return () => {
      this.#subscriptions.delete(subscription);
      subscription.detach();
    };
  }

  inbox(): Subject {
    return build(...this.#options.inboxPrefix, randomId());
  }

  dialAnother(signal: AbortSignal): ReturnType<Dial> | undefined {
    return this.#keeper.dialAnother(signal);
  }

  redial(): void {
    this.#keeper.redial();
  }

  renew(credentials: Credentials): Promise<Result<null, LinkProblem>> {
    return this.#keeper.renew(this.#options.dialWith(credentials));
  }

  async rtt(): Promise<Result<DurationMs, TransportError>> {
    if (this.state === 'closed') return err({ code: 'closed' });
    if (this.#keeper.link === null) return err({ code: 'notConnected' });
    const time = await this.#keeper.probe();
    return time === null ? err({ code: 'timeout' }) : ok(time);
  }

  close(): void {
    this.#subscriptions.clear();
    this.#keeper.close();
  }

  traffic(): Traffic {
    return { requests: this.#requests, bytesIn: this.#bytesIn };
  }

  #subscriptionsOf(link: ServerLink): LinkSubscriptions {
    const known = this.#ofLinks.get(link) ?? new LinkSubscriptions(link, () => this.inbox());
    this.#ofLinks.set(link, known);
    return known;
  }

  #attach(subscription: Subscription, link: ServerLink): void {
    const { handler, subject } = subscription;
    subscription.detach = this.#subscriptionsOf(link).add(subject, {
      message: ({ subject: sentTo, payload }) => {
        if (!this.#subscriptions.has(subscription)) return;
        this.#bytesIn += payload.byteLength;
        shielded(() => handler.message({ subject: sentTo, payload, receivedAt: this.#options.clock.now() }));
      },
      denied: () => shielded(() => handler.refused?.()),
    });
  }
}

interface Subscription {
  readonly subject: Subject;
  readonly handler: SubscriptionHandler;
  detach: Unsubscribe;
}

/** Whether a change that failed with this error definitely reached no server. */
function neverArrived(error: TransportError): boolean {
  switch (error.code) {
    case 'notConnected':
    case 'notLive':
    case 'noResponders':
    case 'denied':
    case 'requestTooLarge':
      return true;
    case 'timeout':
    case 'interrupted':
    case 'aborted':
    case 'closed':
    case 'outcomeUnknown':
    case 'tooLarge':
    case 'damaged':
      return false;
  }
}

/** Reports a handler's bug without stopping the socket reader. */
function shielded(run: () => void): void {
  try {
    run();
  } catch (bug) {
    queueMicrotask(() => {
      throw bug;
    });
  }
}

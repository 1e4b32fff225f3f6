import { floodPause } from '#domain/actions/audit/activity.ts';
import { accountId, type AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { EventChannel } from '#domain/replies/client-event.ts';
import { prefixAmong, type NamedAccount } from '#domain/session/access/account-prefix.ts';
import { anyTail, anyToken, isToken, subject, tokens, type Subject, type Wildcard } from '#transport/subject.ts';
import type { Reply, Transport, Unsubscribe } from '#transport/transport.ts';

type Subscriber = Pick<Transport, 'subscribe'>;
type AccountChannel = Exclude<EventChannel, 'logins'>;

/** Below `$JS.EVENT`. Naks are left out: a busy consumer has thousands per second, and they tell of no change. */
const channels: Readonly<Record<AccountChannel, readonly string[]>> = {
  requests: ['ADVISORY.API'],
  streams: [
    ...['ADVISORY.STREAM.CREATED', 'ADVISORY.STREAM.UPDATED', 'ADVISORY.STREAM.DELETED'],
    ...['ADVISORY.STREAM.SNAPSHOT_CREATE', 'ADVISORY.STREAM.SNAPSHOT_COMPLETE'],
    ...['ADVISORY.STREAM.RESTORE_CREATE', 'ADVISORY.STREAM.RESTORE_COMPLETE'],
  ],
  consumers: [
    ...['ADVISORY.CONSUMER.CREATED', 'ADVISORY.CONSUMER.DELETED', 'ADVISORY.CONSUMER.PAUSE'],
    ...['ADVISORY.CONSUMER.PINNED', 'ADVISORY.CONSUMER.UNPINNED'],
  ],
  messages: ['ADVISORY.CONSUMER.MAX_DELIVERIES', 'ADVISORY.CONSUMER.MSG_TERMINATED'],
};
const accountChannels: readonly AccountChannel[] = ['requests', 'streams', 'consumers', 'messages'];

/** What one channel may bring in a window (ms), from all accounts together. */
export const floodLimit = { window: 10_000 satisfies DurationMs, events: 3000, bytes: 8 * 1024 * 1024 } as const;

/**
 * An outage fails very many messages at once, and each of them matters. So these may come in a burst. An account
 * that is paused for one has only the usual limit, by itself, until this window has passed once more.
 */
export const failureFloodLimit = {
  window: 600_000 satisfies DurationMs,
  events: 300_000,
  bytes: 160 * 1024 * 1024,
} as const;

/** Stands in for the account of a refused login, which has none. */
const noAccount = accountId('');

export interface ListenerDeps {
  /** `null` for a tenant, who has only its account's own connection. */
  readonly transport: Subscriber | null;
  readonly onEvent: (channel: EventChannel, account: AccountId, message: Reply) => void;
  /** The account's events on this channel are skipped from now on. */
  readonly onFlood: (channel: EventChannel, account: AccountId, at: LocalMs) => void;
}

/** One subscription. Without an account, the subject's first token names it. */
interface Tap {
  readonly channel: EventChannel;
  readonly on: Subject;
  readonly own?: { readonly account: AccountId; readonly transport: Subscriber };
}

interface Meter {
  readonly since: LocalMs;
  events: number;
  bytes: number;
  /** Each account's share of the limit. */
  readonly shares: Map<AccountId, number>;
}

/**
 * Subscribes to refused logins and to the accounts' own advisories, under their prefix and on their own connections.
 * Servers send advisories only to a subscriber, so in a flood this unsubscribes from the loudest account for a while.
 * The subscriptions end with their connections.
 */
export class ClientEventListener {
  readonly #deps: ListenerDeps;
  readonly #subscriptions = new Map<string, Tap & { readonly end: Unsubscribe }>();
  readonly #meters = new Map<string, Meter>();
  /** When each account was last paused for its failed messages. */
  readonly #exhaustedAt = new Map<AccountId, LocalMs>();
  #pauses: readonly { readonly channel: EventChannel; readonly account: AccountId; readonly at: LocalMs }[] = [];
  #accounts: ReadonlyMap<AccountId, NamedAccount> = new Map();
  /** In operator mode, a prefix is an account's friendly name or its public key. */
  #prefixes = new Map<string, AccountId>();
  #own: ReadonlyMap<AccountId, Subscriber> = new Map();

  constructor(deps: ListenerDeps) {
    this.#deps = deps;
    this.#subscribe();
  }

  /** Follows the accounts and their own connections, and ends the pauses that are over. */
  update(accounts: ReadonlyMap<AccountId, NamedAccount>, own: ReadonlyMap<AccountId, Subscriber>, now: LocalMs): void {
    const pauses = this.#pauses.filter(({ at }) => Math.abs(now - at) < floodPause);
    if (accounts === this.#accounts && own === this.#own && pauses.length === this.#pauses.length) return;
    [this.#accounts, this.#own, this.#pauses] = [accounts, own, pauses];
    const prefixOf = prefixAmong(accounts.values());
    this.#prefixes = new Map([...accounts].flatMap(([id, one]) => [[prefixOf(one), id] as const, [id, id] as const]));
    this.#subscribe();
  }

  /** What the account's imported advisories are recognised by, besides its id. */
  prefixOf({ id, name }: NamedAccount): string {
    return this.#prefixes.get(name) === id ? name : id;
  }

  /** Without a channel: on any. */
  isPaused(account: AccountId, channel?: EventChannel): boolean {
    return this.#pauses.some((pause) => pause.account === account && pause.channel === (channel ?? pause.channel));
  }

  /** New subscriptions come first, so that nothing is lost in between. */
  #subscribe(): void {
    const wanted = new Map(this.#taps().map((tap) => [`${tap.own?.account ?? ''}\n${tap.on}`, tap]));
    for (const [key, tap] of wanted) {
      const known = this.#subscriptions.get(key);
      if (known && known.own?.transport === tap.own?.transport) continue;
      known?.end();
      const transport = tap.own?.transport ?? this.#deps.transport;
      if (transport === null) continue;
      const end = transport.subscribe(tap.on, { message: (message) => this.#receive(tap, message) });
      this.#subscriptions.set(key, { ...tap, end });
    }
    for (const [key, { end }] of this.#subscriptions) {
      if (wanted.has(key)) continue;
      end();
      this.#subscriptions.delete(key);
    }
  }

  #taps(): readonly Tap[] {
    const logins: Tap = { channel: 'logins', on: subject('$SYS', 'SERVER', anyToken, 'CLIENT', 'AUTH', 'ERR') };
    const ofAccounts = accountChannels.flatMap((channel): readonly Tap[] => {
      const isOpen = (account: AccountId) => !this.isPaused(account, channel);
      const prefixes = this.#pauses.some((pause) => pause.channel === channel)
        ? [...this.#prefixes].flatMap(([prefix, account]) => (isOpen(account) && isPrefix(prefix) ? [prefix] : []))
        : [anyToken];
      return [
        ...prefixes.flatMap((prefix) => subjectsOf(channel, prefix).map((on) => ({ channel, on }))),
        ...[...this.#own].flatMap(([account, transport]) =>
          isOpen(account) ? subjectsOf(channel).map((on) => ({ channel, on, own: { account, transport } })) : [],
        ),
      ];
    });
    return this.isPaused(noAccount) ? ofAccounts : [logins, ...ofAccounts];
  }

  #receive({ channel, own }: Tap, message: Reply): void {
    const prefix = message.subject.slice(0, message.subject.indexOf('.'));
    const account = channel === 'logins' ? noAccount : (own?.account ?? this.#prefixes.get(prefix));
    // What comes under a prefix of no known account is dropped, but may still be a flood.
    if (account !== undefined) this.#deps.onEvent(channel, account, message);
    const loudest = this.#measure(channel, account ?? accountId(prefix), message);
    if (loudest === null) return;
    if (channel === 'messages') this.#exhaustedAt.set(loudest, message.receivedAt);
    this.#pauses = [...this.#pauses, { channel, account: loudest, at: message.receivedAt }];
    this.#subscribe();
    this.#deps.onFlood(channel, loudest, message.receivedAt);
  }

  /** Returns the account to pause if the channel is over its limit. */
  #measure(channel: EventChannel, account: AccountId, { receivedAt, payload }: Reply): AccountId | null {
    const sinceExhausted = Math.abs(receivedAt - (this.#exhaustedAt.get(account) ?? -Infinity));
    const isApart = channel === 'messages' && sinceExhausted < failureFloodLimit.window;
    const limit = channel === 'messages' && !isApart ? failureFloodLimit : floodLimit;
    const key = isApart ? `${channel} ${account}` : channel;
    const known = this.#meters.get(key);
    const isCurrent = known !== undefined && Math.abs(receivedAt - known.since) < limit.window;
    const meter: Meter = isCurrent ? known : { since: receivedAt, events: 0, bytes: 0, shares: new Map() };
    this.#meters.set(key, meter);
    meter.events += 1;
    meter.bytes += payload.length;
    const share = 1 / limit.events + payload.length / limit.bytes;
    meter.shares.set(account, (meter.shares.get(account) ?? 0) + share);
    if (meter.events <= limit.events && meter.bytes <= limit.bytes) return null;
    this.#meters.delete(key);
    return [...meter.shares].reduce((a, b) => (b[1] > a[1] ? b : a))[0];
  }
}

/** A longer name would exceed the length of a subject. */
function isPrefix(text: string): boolean {
  return text.length <= 256 && isToken(text);
}

function subjectsOf(channel: AccountChannel, ...prefix: readonly (string | Wildcard)[]): readonly Subject[] {
  const names = channel === 'requests' ? [] : [anyTail];
  return channels[channel].map((rest) => subject(...prefix, '$JS', 'EVENT', ...tokens(rest), ...names));
}

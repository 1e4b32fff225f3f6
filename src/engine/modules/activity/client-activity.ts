import type { Collector } from '#collect/collector.ts';
import { ClientEventListener } from '#collect/intake/client-event-listener.ts';
import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { RefusedSignIn } from '#domain/cluster/diagnosis/accounts/sources.ts';
import { anonymousCheckClientName } from '#domain/cluster/model/client-list.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { forgetStream } from '#domain/failures/follow-model.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import { ListeningRecord } from '#domain/failures/listening.ts';
import type { AccountEvent, EventChannel, RefusedLogin } from '#domain/replies/client-event.ts';
import { subject, tokens } from '#transport/subject.ts';
import type { Reply, Transport } from '#transport/transport.ts';
import { accountEvents, mayAuditChange, refusedLoginEvent } from '#wire/client-event.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { Activity } from './activity.ts';
import { assetSubject, serverSubject, threadOf } from './activity-subject.ts';
import { AdvisoryCheck } from './advisory-check.ts';
import { AssetChanges } from './asset-changes.ts';
import { listPolledChanges } from './polled-changes.ts';
import { RecentIds } from './recent-ids.ts';

const deadlineMs: DurationMs = 2000;
const maxRefusedSignIns = 2000;

/** How an account's advisories come: on its own connection, if that has a socket, or under a prefix. `null`: paused. */
type Way = Transport | string | null;

export interface ClientActivityDeps extends Pick<ModuleContext, 'transport' | 'clock' | 'onError'> {
  readonly history: { readonly since: LocalMs; readonly activity: Activity; readonly failures: FailureLedger };
  readonly collector: Pick<Collector, 'reaches'>;
}

/**
 * Adds to the timeline what clients do. These events bypass the intake and its recording: they may contain secrets,
 * and there may be too many to assemble a model for each.
 */
export class ClientActivity {
  /** The latest, oldest first, for the rules. */
  readonly refusedSignIns: RefusedSignIn[] = [];
  readonly listening = new ListeningRecord();
  readonly #deps: ClientActivityDeps;
  readonly #changes: AssetChanges;
  readonly #check: AdvisoryCheck;
  readonly #seen = new RecentIds();
  readonly #events = accountEvents((server) => this.#model?.servers.get(server)?.version ?? null);
  /** Starts with the first model. */
  #listener: ClientEventListener | null = null;
  #model: ClusterModel | null = null;
  #own: ReadonlyMap<AccountId, Transport> = new Map();
  /** At the last model. */
  #ways = new Map<AccountId, Way>();
  /** The accounts whose advisories have come through an import. */
  readonly #imported = new Set<AccountId>();
  /** The socket that brings each account's advisories about failed messages. */
  #sockets = new Map<AccountId, object | 'missing' | null>();
  readonly #coverage = new Map<AccountId, AdvisoryCoverage>();

  constructor(deps: ClientActivityDeps) {
    const { clock, history, onError } = deps;
    this.#deps = deps;
    this.#check = new AdvisoryCheck({ clock, ask: (account) => this.#ask(account), onError });
    this.#changes = new AssetChanges({
      log: history.activity.log,
      model: () => this.#model ?? { accounts: new Map(), streams: new Map(), consumers: new Map() },
      isHeard: (account, channel) => this.#isHeard(account, channel),
      onStreamDeleted: (stream, at) => forgetStream(history.failures, stream, at),
    });
  }

  /** Call with every model. `own`: the accounts' own connections, in a new map after each change. */
  see(model: ClusterModel, own: ReadonlyMap<AccountId, Transport>): void {
    const { transport, history } = this.#deps;
    const previous = this.#model;
    [this.#model, this.#own] = [model, own];
    this.#listener ??= new ClientEventListener({
      transport: [...own.values()].includes(transport) ? null : transport,
      onEvent: (channel, account, message) => this.#receive(channel, account, message),
      onFlood: (channel, account, at) => this.#flooded(channel, account, at),
    });
    this.#listener.update(model.accounts, own, model.now);
    // A stale link keeps its socket, and with it what the server has sent.
    const isUp = ({ link }: ClusterModel) => link === 'live' || link === 'stale';
    if (previous === null || !isUp(previous) || !isUp(model)) this.#interrupted();
    this.#followWays(model, this.#listener);
    this.#sockets = new Map([...model.accounts.keys()].map((id) => [id, isUp(model) ? this.#socketOf(id) : null]));
    this.listening.see(this.#sockets, model.now);
    this.#changes.tick(model.now);
    const isHeard = ({ key, account }: StreamModel, from: number) =>
      this.#changes.isPairing(key) || this.#isHeard(account, 'streams', from);
    const { activity, failures, since } = history;
    if (previous) listPolledChanges({ log: activity.log, failures }, [previous, model], since, isHeard);
  }

  /** Of all accounts, or of one. Accounts are checked only while this is read. */
  coverage(only?: AccountId): ReadonlyMap<string, AdvisoryCoverage> {
    const isLive = this.#model?.link === 'live';
    const accounts = [...(this.#model?.accounts.values() ?? [])].filter(({ id }) => (only ?? id) === id);
    const isPaused = (account: AccountId) => this.#ways.get(account) === null;
    if (isLive)
      this.#check.check(accounts.flatMap(({ id, access }) => (access === 'unknown' || isPaused(id) ? [] : id)));
    const rowOf = (account: AccountId): AdvisoryCoverage => {
      if (!isLive) return { account, state: 'unknown' };
      if (this.#isCut(account)) return { account, state: 'missing' };
      return isPaused(account) ? { account, state: 'paused' } : this.#check.of(account);
    };
    const rows = new Map(accounts.map(({ id }) => [id, keepIdentity(this.#coverage.get(id), rowOf(id))]));
    for (const [id, row] of rows) this.#coverage.set(id, row);
    return rows;
  }

  /** Whether a request to delete one of the account's streams, or the deletion itself, would have been listed. */
  hasAdvisoriesSince(account: AccountId, since: LocalMs): boolean {
    return this.#isHeard(account, 'requests', since) && this.#isHeard(account, 'streams', since);
  }

  /** Whether it is proved that no advisory about a failed message has been missed since then. */
  hasFailuresSince(account: AccountId, since: LocalMs): boolean {
    return this.#isHeard(account, 'messages', since);
  }

  /** From when on the ledger is proved to have each of the account's failures. `null`: its advisories do not arrive. */
  failuresCompleteSince(account: AccountId): LocalMs | null {
    const [coverage, since] = [this.coverage(account).get(account), this.listening.since(account)];
    const forgotten = this.#deps.history.failures.forgottenUntil.get(account) ?? 0;
    if (coverage?.state !== 'received' || since === null) return null;
    return localMs(Math.max(coverage.since, since, forgotten + 1));
  }

  /** An account may be heard on two sockets. The one that has served so far counts, for as long as it does. */
  #socketOf(account: AccountId): object | 'missing' | null {
    if (this.#isCut(account) || this.#listener?.isPaused(account, 'messages') !== false) return null;
    if (this.#check.of(account).state === 'missing') return 'missing';
    const { transport } = this.#deps;
    const own = this.#own.get(account);
    const isImported = !transport.isMonitoring && (own === undefined || this.#imported.has(account));
    const sockets = [isImported ? transport.link : null, own?.link ?? null].filter((link) => link !== null);
    return sockets.find((link) => link === this.#sockets.get(account)) ?? sockets[0] ?? null;
  }

  /** With `from`: without a break since then. */
  #isHeard(account: AccountId, channel: EventChannel, from = Infinity): boolean {
    if (this.#isCut(account)) return false;
    const heard = this.#check.of(account);
    return heard.state === 'received' && heard.since <= from && this.#listener?.isPaused(account, channel) === false;
  }

  /** Some of its advisories were given up for a limit on subscriptions. */
  #isCut(account: AccountId): boolean {
    return ((this.#own.get(account) ?? this.#deps.transport).givenUp?.length ?? 0) > 0;
  }

  #interrupted(account?: AccountId): void {
    this.#check.reset(account);
    this.#changes.forgetConfigs(account);
  }

  /** An account is heard only from when it is known, and is checked again whenever its way changes. */
  #followWays({ accounts }: ClusterModel, listener: ClientEventListener): void {
    const ways = new Map<AccountId, Way>([...this.#own].filter(([, { link }]) => link !== null));
    for (const [id, one] of accounts)
      ways.set(id, listener.isPaused(id) ? null : (ways.get(id) ?? listener.prefixOf(one)));
    for (const account of new Set([...ways.keys(), ...this.#ways.keys()]))
      if (ways.get(account) !== this.#ways.get(account)) this.#interrupted(account);
    this.#ways = ways;
  }

  async #ask(account: AccountId): Promise<'answered' | 'silent' | 'unreachable'> {
    const reach = this.#deps.collector.reaches([]).find(({ id }) => id === account);
    const probe = reach?.probes.find(({ answer }) => answer === 'answered');
    const transport = probe?.over === 'connection' ? this.#own.get(account) : this.#deps.transport;
    if (probe === undefined || transport === undefined) return 'unreachable';
    const answer = await transport.request(subject(...tokens(probe.subject)), '', { deadlineMs });
    return answer.ok ? 'answered' : 'silent';
  }

  #flooded(channel: EventChannel, account: AccountId, at: LocalMs): void {
    const name = this.#model?.accounts.get(account)?.name;
    const about = name === undefined ? { subject: account } : { subject: name, account };
    this.#deps.history.activity.log.add({ kind: 'flood', channel, at, ...about }, threadOf('flood', channel, account));
  }

  #receive(channel: EventChannel, account: AccountId, { subject: sentTo, payload, receivedAt }: Reply): void {
    if (channel !== 'logins' && !sentTo.startsWith('$JS.')) this.#imported.add(account);
    if (channel === 'requests' && this.#model?.accounts.has(account) === true) this.#check.hear(account, receivedAt);
    if (channel === 'requests' && !mayAuditChange(payload)) return;
    // Any client of an account may publish on these subjects, so what cannot be read says nothing about the servers.
    const decoded = (channel === 'logins' ? refusedLoginEvent : this.#events).read(payload);
    if (!decoded.ok || decoded.value === null || !this.#seen.add(account, decoded.value.id)) return;
    if (decoded.value.kind === 'loginRefused') this.#refused(decoded.value, receivedAt);
    else this.#happened(account, decoded.value, receivedAt);
  }

  #refused({ server, client, reason, waited, isProbe }: RefusedLogin, at: LocalMs): void {
    const { user, address } = client;
    // Any client can take the name, so it excuses only an attempt without credentials.
    const isOwnCheck = client.name === anonymousCheckClientName && user === null && !client.isUserWithheld;
    if (!isOwnCheck) this.refusedSignIns.push({ at, user, address, waited, ...(isProbe && { isProbe }) });
    if (this.refusedSignIns.length > maxRefusedSignIns) this.refusedSignIns.shift();
    const kind = isOwnCheck ? 'anonymousCheck' : isProbe ? 'portProbed' : 'loginRefused';
    const entry = { kind, at, ...serverSubject(server), client, from: reason } as const;
    this.#deps.history.activity.log.add(entry, threadOf(kind, user, address, reason));
  }

  #happened(account: AccountId, event: AccountEvent, at: LocalMs): void {
    if (isReader(event.consumer)) return;
    const { activity, failures } = this.#deps.history;
    const { domain, stream, consumer } = event;
    const about = assetSubject(this.#model?.accounts ?? new Map(), { domain, account, stream, consumer });
    const client = 'client' in event && event.client !== null ? { client: event.client } : {};
    const entry = { at, ...about, ...client };
    switch (event.kind) {
      case 'change':
      case 'request': {
        const { action } = event;
        if (action !== 'purged' && action !== 'messageDeleted') {
          this.#changes.take(account, event, action, at);
          return;
        }
        const kind = action === 'purged' ? 'streamPurged' : action;
        const amount = event.purged === null ? {} : { amount: event.purged };
        activity.log.add({ kind, ...entry, ...amount }, threadOf(kind, about, client));
        return;
      }
      case 'failedMessage': {
        const { event: kind, sequence, deliveries, why, time } = event;
        if (about.place?.kind === 'consumer') {
          const report = { consumer: about.place.consumer, sequence, event: kind, deliveries, why, at, time };
          // In a burst, an account's two connections can be further apart than the recent ids reach.
          if (failures.knows(report)) return;
          failures.report(report);
        }
        activity.log.add({ kind, ...entry, sequence: String(sequence), from: why }, threadOf(kind, about));
        return;
      }
      case 'other':
        activity.log.add({ kind: event.event, ...entry, from: event.why }, threadOf(event.event, about));
        return;
    }
  }
}

import type { Cancel, Clock } from '#domain/base/clock.ts';
import { accountId, type AccountId, type PeerId, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { AccountDetail, JszReply } from '#domain/replies/jsz.ts';
import type { Advisory, Observation } from '#domain/replies/observation.ts';
import { Coalescer } from '#collect/rounds/coalescer.ts';
import { electionTime } from '#collect/rounds/periods.ts';

/** Refreshes that run outside the polling schedule. */
export interface TargetedPolls {
  meta(): Promise<unknown>;
  accounts(accounts: ReadonlySet<AccountId>): Promise<unknown>;
  /** Refreshes all placement, as cheaply as the cluster's size allows. */
  everything(): Promise<unknown>;
  /** Brings the next poll of all consumers forward. */
  consumers(): void;
  /** Whether the account's consumers are on screen. */
  isWatched(account: AccountId): boolean;
  onError(error: unknown): void;
}

/** A leader that an advisory named but that has not yet reported itself as leader. */
interface UnconfirmedElection {
  readonly account: AccountId;
  readonly stream: StreamName;
  readonly leader: ServerName;
  left: number;
}

/** Stands for all accounts. No account has an empty name. */
const everything = accountId('');

/** At most four refreshes per second, because losing a server causes a burst of advisories. */
const interval = 250;
/** A new leader may take a moment to report itself. After this many attempts, the regular polls take over. */
const maxAttempts = 8;
/** Delay after each attempt (ms). One reply is enough to confirm a meta leader, so retries can be quick. */
const metaRetryDelays = [15, 30, 60, 120, interval, interval, interval];

/** Responds to events with one immediate refresh of what they affect. */
export class TargetedRefresh {
  readonly #polls: TargetedPolls;
  readonly #meta: Coalescer<'meta'>;
  /** Separate from `#meta`, because a refresh sent just before an election cannot reflect it. */
  readonly #metaElection: Coalescer<'meta'>;
  readonly #accounts: Coalescer<AccountId>;
  readonly #elections = new Map<string, UnconfirmedElection>();
  #metaLeader: { readonly peer: PeerId; tries: number } | null = null;
  #cancelAgain: Cancel = () => undefined;
  #cancelConsumers: Cancel = () => undefined;
  readonly #clock: Clock;

  constructor(clock: Clock, polls: TargetedPolls) {
    this.#polls = polls;
    this.#clock = clock;
    this.#meta = new Coalescer(clock, interval, () => this.#run(this.#refreshMeta()));
    this.#metaElection = new Coalescer(clock, interval, () => this.#run(this.#refreshMeta()));
    this.#accounts = new Coalescer(clock, interval, (items) => this.#run(this.#refreshAccounts(items)));
  }

  /** A server left, stopped responding or came back. */
  membershipChanged(): void {
    this.#meta.add('meta');
    this.#accounts.add(everything);
    this.#cancelConsumers();
    this.#cancelConsumers = this.#clock.after(electionTime, () => this.#polls.consumers());
  }

  /** A new server may be about to join the meta group. */
  peerExpected(): void {
    this.#meta.add('meta');
  }

  observe(observation: Observation): void {
    if (observation.kind === 'advisory') this.#advisory(observation.advisory);
    if (observation.kind === 'departure') this.membershipChanged();
    if (observation.kind === 'accountPlacement') this.#claims(observation.server.name, [observation.account]);
    if (observation.kind === 'tenantReport') this.#claims(observation.server.name, observation.accounts);
    if (observation.kind !== 'summary' && observation.kind !== 'placement') return;
    this.#claim(observation.reply);
    this.#claims(observation.reply.server.name, observation.reply.accounts);
  }

  stop(): void {
    this.#cancelAgain();
    this.#cancelConsumers();
    this.#meta.stop();
    this.#metaElection.stop();
    this.#accounts.stop();
  }

  #advisory(advisory: Advisory): void {
    switch (advisory.kind) {
      case 'metaLeaderElected':
        this.#metaLeader = { peer: advisory.leader, tries: 0 };
        this.#metaElection.add('meta');
        return;
      case 'serverRemoved':
      case 'outOfStorage':
        this.membershipChanged();
        return;
      case 'leaderElected':
      case 'quorumLost':
      case 'assetChanged':
        if (advisory.account === null) return;
        // Consumers are only polled while they are on screen.
        if (advisory.consumer !== null && !this.#polls.isWatched(advisory.account)) return;
        if (advisory.consumer === null && advisory.kind === 'leaderElected') {
          this.#elections.set(keyOf(advisory.account, advisory.stream), {
            account: advisory.account,
            stream: advisory.stream,
            leader: advisory.leader,
            left: maxAttempts,
          });
        }
        this.#accounts.add(advisory.account);
        return;
      case 'metaRescue':
        this.#meta.add('meta');
        return;
      case 'assetEvent':
      case 'apiLimitReached':
      case 'other':
        return;
    }
  }

  #claim({ server, meta }: JszReply): void {
    if (meta && meta.leader === server.name && meta.peer === this.#metaLeader?.peer) this.#metaLeader = null;
  }

  #claims(server: ServerName, accounts: readonly AccountDetail[]): void {
    if (this.#elections.size === 0) return;
    for (const { id, streams } of accounts) {
      for (const { name, group } of streams) {
        const key = keyOf(id, name);
        if (group?.leader === server && this.#elections.get(key)?.leader === server) this.#elections.delete(key);
      }
    }
  }

  async #refreshMeta(): Promise<void> {
    await this.#polls.meta();
    if (!this.#metaLeader) return;
    const wait = metaRetryDelays[this.#metaLeader.tries];
    this.#metaLeader.tries += 1;
    this.#cancelAgain();
    if (wait === undefined) this.#metaLeader = null;
    else this.#cancelAgain = this.#clock.after(wait, () => void this.#run(this.#refreshMeta()));
  }

  async #refreshAccounts(items: ReadonlySet<AccountId>): Promise<void> {
    if (items.has(everything)) await this.#polls.everything();
    else await this.#polls.accounts(items);
    for (const [key, election] of this.#elections) {
      election.left -= 1;
      if (election.left > 0) this.#accounts.add(election.account);
      else this.#elections.delete(key);
    }
  }

  #run(refresh: Promise<void>): Promise<void> {
    return refresh.catch((error: unknown) => this.#polls.onError(error));
  }
}

function keyOf(account: AccountId, stream: StreamName): string {
  return `${account}\n${stream}`;
}

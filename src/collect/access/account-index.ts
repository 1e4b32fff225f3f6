import type { AccountId, ServerName, StreamName } from '#domain/base/ids.ts';
import { isNameOnly } from '#domain/cluster/assembly/name-only.ts';
import type { AccountDetail } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';

/** The JetStream accounts and the number of stream replicas in each. Used to split up requests. */
export class AccountIndex {
  readonly #names = new Map<AccountId, string>();
  readonly #replicaCounts = new Map<AccountId, Map<ServerName, number>>();
  readonly #detailedStreams = new Map<AccountId, Map<ServerName, ReadonlySet<StreamName>>>();
  readonly #totals = new Map<ServerName, number>();
  readonly #assets = new Map<AccountId, Map<ServerName, number>>();
  readonly #allAssets = new Map<ServerName, number>();
  #enabled = false;

  note(observation: Observation): void {
    if (observation.kind === 'accountPlacement') this.#count(observation.server.name, observation.account);
    if (observation.kind === 'tenantReport') this.#noteTenant(observation);
    if (observation.kind !== 'summary' && observation.kind !== 'placement') return;
    const { server, totals, accounts } = observation.reply;
    this.#enabled ||= !totals.disabled;
    this.#totals.set(server.name, totals.streams);
    this.#allAssets.set(server.name, totals.streams + totals.consumers);
    for (const account of accounts) this.#names.set(account.id, account.name);
    if (observation.kind === 'placement') for (const account of accounts) this.#count(server.name, account);
  }

  /** Whether any server has reported its totals, even if they are zero. */
  hasReports(): boolean {
    return this.#totals.size > 0;
  }

  /** Whether any server has JetStream. */
  enabled(): boolean {
    return this.#enabled;
  }

  accounts(): readonly { readonly id: AccountId; readonly name: string }[] {
    return [...this.#names].map(([id, name]) => ({ id, name })).sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  /** Number of stream replicas in the cluster, from the servers' own totals. */
  replicaCount(): number {
    return sum(this.#totals.values());
  }

  replicaCountOf(account: AccountId): number {
    return sum(this.#replicaCounts.get(account)?.values() ?? []);
  }

  /** The account's streams and consumers on each server. Until it is read, it may have all that there are. */
  assetsOf(account: AccountId): ReadonlyMap<ServerName, number> {
    return this.#assets.get(account) ?? this.#allAssets;
  }

  isRead(account: AccountId): boolean {
    return this.#replicaCounts.has(account);
  }

  /**
   * Replicas expected in the account's replies: the last count, or the average if the account has not been read yet.
   */
  expected(account: AccountId): number {
    return this.isRead(account) ? this.replicaCountOf(account) : this.replicaCount() / Math.max(this.#names.size, 1);
  }

  /** Returns the streams for which no server has reported more than the name. */
  unreported(account: AccountId, names: readonly StreamName[]): readonly StreamName[] {
    const detailedStreams = [...(this.#detailedStreams.get(account)?.values() ?? [])];
    return names.filter((name) => !detailedStreams.some((streams) => streams.has(name)));
  }

  /** A tenant's replicas are all that there is to poll. */
  #noteTenant({ server, accounts: [account], full }: Extract<Observation, { kind: 'tenantReport' }>): void {
    if (full || !this.#totals.has(server.name)) this.#totals.set(server.name, account?.streams.length ?? 0);
    if (account === undefined) return;
    this.#enabled = true;
    this.#names.set(account.id, account.name);
    if (full) this.#count(server.name, account);
  }

  #count(server: ServerName, account: AccountDetail): void {
    this.#names.set(account.id, account.name);
    const counts = this.#replicaCounts.get(account.id) ?? new Map<ServerName, number>();
    this.#replicaCounts.set(account.id, counts.set(server, account.streams.length));
    const assets = this.#assets.get(account.id) ?? new Map<ServerName, number>();
    this.#assets.set(account.id, assets.set(server, sum(account.streams.map(({ state }) => 1 + state.consumers))));
    const detailedStreams = this.#detailedStreams.get(account.id) ?? new Map<ServerName, ReadonlySet<StreamName>>();
    const names = account.streams.filter((stream) => !isNameOnly(stream)).map(({ name }) => name);
    this.#detailedStreams.set(account.id, detailedStreams.set(server, new Set(names)));
  }
}

function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import { batches } from '#collect/rounds/batches.ts';
import { costOfAll, type PollCost } from '#collect/rounds/budget.ts';
import type { HeavyRequestQueue, Priority } from '#collect/rounds/heavy-request-queue.ts';
import { InTurn, type InTurnDeps } from '#collect/rounds/in-turn.ts';
import { accountStreams } from '#collect/rounds/requests.ts';
import type { RoundResult } from '#collect/rounds/round.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';
import type { LivenessPoll } from './liveness-poll.ts';
import { sizeLimits, type ReplySizes } from './reply-sizes.ts';

export interface WholeAccountsDeps extends Omit<InTurnDeps, 'schedule'>, Pick<RoundPollDeps, 'budget' | 'round'> {
  readonly lane: HeavyRequestQueue;
  readonly take: Ingest;
  readonly signal: AbortSignal;
  readonly pause: LivenessPoll['pause'];
}

/** For one server's reply of up to 48 MiB (ms). */
const turnDeadline: DurationMs = 20_000;

interface WholeRead {
  readonly at: LocalMs;
  readonly cost: PollCost;
  /** The background poll has not yet been spared a read by it. */
  isExtra: boolean;
}

/** Reads accounts with their configurations and all their consumers, each in the way that its size allows. */
export class WholeAccounts {
  readonly #reads = new Map<AccountId, WholeRead>();
  readonly #running = new Map<AccountId, Promise<PollCost>>();
  readonly #omitted = new Set<AccountId>();
  #shownPaidAt = 0;

  constructor(
    private readonly deps: WholeAccountsDeps,
    private readonly sizes: ReplySizes,
  ) {}

  isRead(account: AccountId): boolean {
    return this.#reads.has(account);
  }

  fitOneRequest(accounts: readonly AccountId[]): boolean {
    const bytes = accounts.reduce((sum, account) => sum + this.sizes.bytesOf(account), 0);
    return bytes <= sizeLimits.round && accounts.every((account) => this.sizes.routeOf(account) === 'together');
  }

  /** Notes a round that has read these accounts, or has tried to. */
  note(accounts: readonly AccountId[], result: RoundResult): void {
    this.sizes.note(accounts, result);
    for (const account of result.interrupted ? [] : accounts) {
      const cost = this.deps.budget.costOf(this.sizes.bytesOf(account), result.tookMs);
      this.#reads.set(account, { at: this.deps.clock.now(), cost, isExtra: false });
      this.#setOmitted(account, false);
    }
  }

  /** For the background. What a page has just had read is left out, but counts. */
  async sweep(accounts: readonly AccountId[]): Promise<PollCost> {
    const { lane, budget, signal } = this.deps;
    let cost = 0;
    const together = accounts.filter((account) => this.sizes.routeOf(account) === 'together');
    for (const batch of batches(together, sizeLimits.round / 2, (account) => this.sizes.bytesOf(account))) {
      if (signal.aborted) return cost;
      cost += costOfAll(budget, await lane.run(3, () => Promise.all(batch.map((account) => this.#together(account)))));
    }
    for (const account of accounts.filter((one) => !together.includes(one))) {
      const unpaid = this.#unpaid(account);
      cost += unpaid?.isExtra ? unpaid.cost : await this.read(3, account);
      if (unpaid) unpaid.isExtra = false;
    }
    return cost;
  }

  /** For pages. Reads the one that has waited longest, unless an earlier read is under way or not paid for yet. */
  async show(accounts: readonly AccountId[]): Promise<void> {
    const readAt = (one: AccountId) => this.#reads.get(one)?.at ?? 0;
    const [account] = accounts.toSorted((a, b) => readAt(a) - readAt(b));
    if (account === undefined || this.#unpaid(account) || this.deps.clock.now() < this.#shownPaidAt) return;
    this.#shownPaidAt = Infinity;
    const { clock, budget } = this.deps;
    const begun = clock.now();
    const cost = await this.read(2, account).finally(() => (this.#shownPaidAt = begun));
    this.#shownPaidAt = begun + cost / budget.share;
    budget.charge(cost);
    const read = this.#reads.get(account);
    if (read) read.isExtra = true;
  }

  /** Joins a read that is under way. */
  read(priority: Priority, account: AccountId): Promise<PollCost> {
    const running =
      this.#running.get(account) ?? this.#read(priority, account).finally(() => this.#running.delete(account));
    this.#running.set(account, running);
    return running;
  }

  async #read(priority: Priority, account: AccountId): Promise<PollCost> {
    const { lane, budget, round, clock } = this.deps;
    const route = this.sizes.routeOf(account);
    if (route === 'inTurn') return costOfAll(budget, [await this.#inTurn(priority, account)]);
    if (route === 'together') return costOfAll(budget, [await lane.run(priority, () => this.#together(account))]);
    this.#setOmitted(account, true);
    const cost = costOfAll(budget, [await lane.run(priority, () => round(accountStreams(account, 'configurations')))]);
    this.#reads.set(account, { at: clock.now(), cost, isExtra: false });
    return cost;
  }

  async #together(account: AccountId): Promise<RoundResult> {
    const result = await this.deps.round(accountStreams(account, 'consumers'));
    this.note([account], result);
    return result;
  }

  async #inTurn(priority: Priority, account: AccountId): Promise<RoundResult> {
    const { lane, round } = this.deps;
    const turns = new InTurn({
      ...this.deps,
      schedule: (server, ask) =>
        this.sizes.bytesOf(account, server) > sizeLimits.round
          ? this.#occupy(priority, server, ask)
          : lane.run(priority, ask),
    });
    const spec = { ...accountStreams(account, 'consumers'), request: 'consumers', deadlineMs: turnDeadline } as const;
    const result = { ...(await round(spec, turns)), tookMs: turns.workMs };
    this.note([account], result);
    return result;
  }

  /** A busy server gets more time before it counts as down, so it must have responded just before. */
  async #occupy<Value>(priority: Priority, server: ServerName, ask: () => Promise<Value>): Promise<Value> {
    const { lane, pause, roster } = this.deps;
    await pause();
    if (roster.hasMissed(server)) await pause();
    return lane.run(priority, () => {
      roster.busy = server;
      return ask().finally(() => (roster.busy = null));
    });
  }

  #unpaid(account: AccountId): WholeRead | null {
    const read = this.#reads.get(account);
    return read && Math.abs(this.deps.clock.now() - read.at) < read.cost / this.deps.budget.share ? read : null;
  }

  #setOmitted(account: AccountId, isOversize: boolean): void {
    if (isOversize === this.#omitted.has(account)) return;
    if (isOversize) this.#omitted.add(account);
    else this.#omitted.delete(account);
    this.deps.take({ kind: 'oversize', at: this.deps.clock.now(), account, isOversize }, false);
  }
}

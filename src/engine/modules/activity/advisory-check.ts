import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** A response's audit advisory is sent right after it (ms). */
export const echoTime: DurationMs = 3000;
/** After this long without an audit advisory, an account is checked again (ms). */
export const checkInterval: DurationMs = 30_000;

interface Hearing {
  readonly state: 'received' | 'missing' | 'unknown';
  /** The start of the time in which no advisory can have been missed, if they arrive. */
  readonly since: LocalMs;
  /** The latest advisory or check. */
  readonly lastAt: LocalMs | null;
}

export interface AdvisoryCheckDeps {
  readonly clock: Clock;
  /** Sends a read request to the account's API. `unreachable`: there is no way to. */
  readonly ask: (account: AccountId) => Promise<'answered' | 'silent' | 'unreachable'>;
  readonly onError: (error: unknown) => void;
}

/**
 * Finds out whose advisories arrive. A subscription to a subject that nobody exports looks like any other, but every
 * API request has an audit advisory, so Conclave can listen for that of its own.
 */
export class AdvisoryCheck {
  readonly #deps: AdvisoryCheckDeps;
  readonly #accounts = new Map<AccountId, Hearing>();
  readonly #pending = new Set<AccountId>();
  #since: LocalMs;
  #isAsking = false;

  constructor(deps: AdvisoryCheckDeps) {
    this.#deps = deps;
    this.#since = deps.clock.now();
  }

  of(account: AccountId): AdvisoryCoverage {
    const { state, since } = this.#hearing(account);
    return state === 'received' ? { account, state, since } : { account, state };
  }

  /** An audit advisory has arrived. */
  hear(account: AccountId, at: LocalMs): void {
    const { state, since } = this.#hearing(account);
    this.#accounts.set(account, { state: 'received', since: state === 'missing' ? at : since, lastAt: at });
  }

  /** Advisories may have been missed until now, or may take another way from now on. Without an account: of all. */
  reset(account?: AccountId): void {
    const since = this.#deps.clock.now();
    if (account !== undefined) {
      this.#accounts.set(account, { state: 'unknown', since, lastAt: null });
      return;
    }
    this.#since = since;
    this.#accounts.clear();
  }

  /** Checks those that are due, one after another. */
  check(accounts: readonly AccountId[]): void {
    for (const account of accounts) this.#pending.add(account);
    if (!this.#isAsking) void this.#drain();
  }

  /** The loop also visits the accounts that are added while it waits. */
  async #drain(): Promise<void> {
    this.#isAsking = true;
    for (const account of this.#pending) {
      this.#pending.delete(account);
      if (this.#isDue(account)) await this.#ask(account).catch(this.#deps.onError);
    }
    this.#isAsking = false;
  }

  #isDue(account: AccountId): boolean {
    const { lastAt } = this.#hearing(account);
    return lastAt === null || Math.abs(this.#deps.clock.now() - lastAt) >= checkInterval;
  }

  async #ask(account: AccountId): Promise<void> {
    const { clock, ask, onError } = this.#deps;
    const asked = { ...this.#hearing(account), lastAt: clock.now() };
    this.#accounts.set(account, asked);
    const answer = await ask(account);
    // Without a request, silence only means that the account is idle.
    if (answer === 'silent' || (answer === 'unreachable' && asked.state === 'received')) return;
    const isUnheard = () => this.#accounts.get(account) === asked;
    // A new subscription may reach the responding server after the request.
    if (answer === 'answered' && asked.state === 'unknown')
      clock.after(echoTime / 3, () => {
        if (isUnheard()) ask(account).catch(onError);
      });
    clock.after(answer === 'answered' ? echoTime : 0, () => {
      if (isUnheard()) this.#accounts.set(account, { ...asked, state: 'missing' });
    });
  }

  #hearing(account: AccountId): Hearing {
    return this.#accounts.get(account) ?? { state: 'unknown', since: this.#since, lastAt: null };
  }
}

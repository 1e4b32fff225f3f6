import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { isAuthProblem, isLateSignIn } from './connection-problem.ts';
import { Heartbeat } from './heartbeat.ts';
import type { Dial, ServerLink } from './link.ts';
import { Listeners } from './listeners.ts';
import { StateHolder } from './state.ts';
import type { LinkProblem } from './transport.ts';

/** Delay before the next URL, and before retrying the whole list (ms). Each has ±50% jitter. */
const nextUrlAfter: DurationMs = 100;
const firstPause: DurationMs = 500;
const longestPause: DurationMs = 10_000;
/**
 * Consecutive authentication failures before the state is `refused`. A single one may come from a server that is reloading.
 */
const maxAuthFailures = 2;
/** A link that was replaced finishes its work. It is dropped once nothing has arrived on it for this long (ms). */
const retiredQuiet: DurationMs = 60_000;

export interface ReconnectorOptions {
  readonly urls: readonly string[];
  /** Both as in `Wire`. */
  readonly fallbacks?: (() => readonly string[]) | undefined;
  readonly persistent?: boolean | undefined;
  readonly dial: Dial;
  readonly clock: Clock;
  readonly dialTimeoutMs: DurationMs;
  /** Instead, after a slow dial, or once all URLs have failed and one of them for lack of time. */
  readonly slowDialTimeoutMs: DurationMs;
  readonly pingIntervalMs: DurationMs;
}

/**
 * Keeps one link up indefinitely: dials the URLs in turn, detects a dead link, and stops only if the credentials are
 * rejected and cannot change.
 */
export class Reconnector {
  readonly states = new StateHolder();
  #link: ServerLink | null = null;
  #heartbeat: Heartbeat | null = null;
  #problem: LinkProblem | null = null;
  #refusals = 0;
  /** Failures of other kinds since the last refusal. */
  #sinceRefusal = 0;
  #nextUrl = 0;
  #lateSignInsLeft = 2;
  #attemptAt: number | null = null;
  readonly #abort = new AbortController();
  readonly #linkListeners = new Listeners<[link: ServerLink, replaced: ServerLink | null]>();
  /** Reports every new link, before anything else can use it. `replaced`: the previous link, if it is still up. */
  readonly onLink = this.#linkListeners.on;
  readonly #retired = new Set<ServerLink>();
  #dial: Dial;
  #timeoutMs: DurationMs;
  /** Since the last link. */
  #hasTimedOut = false;

  constructor(private readonly options: ReconnectorOptions) {
    this.#dial = options.dial;
    this.#timeoutMs = options.dialTimeoutMs;
  }

  get link(): ServerLink | null {
    return this.#link;
  }

  get problem(): LinkProblem | null {
    return this.#problem;
  }

  get nextAttemptIn(): DurationMs | null {
    return this.#attemptAt === null ? null : Math.max(0, this.#attemptAt - this.options.clock.now());
  }

  /** Tries the URLs in turn. An authentication problem takes precedence over an unreachable server. */
  async open(): Promise<Result<null, LinkProblem>> {
    let worst: LinkProblem = { code: 'unknown', url: null, detail: null };
    for (const [index] of this.#urls().entries()) {
      const problem = await this.#attempt();
      if (problem === null) return ok(null);
      if (this.#abort.signal.aborted) return err({ code: 'unknown', url: null, detail: 'aborted' });
      const isConfigured = index < this.options.urls.length;
      if (index === 0 || isAuthProblem(problem) || (isConfigured && worst.code === 'unreachable')) worst = problem;
      if (this.#refusals >= maxAuthFailures) break;
    }
    if (!isAuthProblem(worst) && this.#allowMoreTime()) return this.open();
    if (isLateSignIn(worst) && this.#lateSignInsLeft-- > 0) return this.open();
    this.close();
    return err(worst);
  }

  /** Pings the server now. */
  probe(): Promise<DurationMs | null> {
    return this.#heartbeat?.probe() ?? Promise.resolve(null);
  }

  redial(): void {
    this.#link?.drop();
  }

  /** A second link to the current server, which is not kept up. `undefined`: there is no first one. */
  dialAnother(signal: AbortSignal): ReturnType<Dial> | undefined {
    if (this.#link === null) return undefined;
    return this.#dial(this.#link.server.url, { timeoutMs: this.options.slowDialTimeoutMs, signal });
  }

  /** Dials with other credentials from now on, and replaces the link while it is still up. A refusal changes nothing. */
  async renew(dial: Dial): Promise<Result<null, LinkProblem>> {
    const [old, before] = [this.#link, this.#dial];
    this.#dial = dial;
    if (old === null) return ok(null);
    const dialled = await dial(old.server.url, { timeoutMs: this.#timeoutMs, signal: this.#abort.signal });
    const isWanted = () => this.#link === old && this.#dial === dial;
    if (dialled.ok) {
      if (isWanted()) this.#use(dialled.value);
      else dialled.value.drop();
    } else if (isAuthProblem(dialled.error)) {
      if (this.#dial === dial) this.#dial = before;
      return dialled;
    } else this.options.clock.after(firstPause * 2, () => void (isWanted() && this.renew(dial)));
    return ok(null);
  }

  close(): void {
    this.#abort.abort();
    this.#attemptAt = null;
    this.states.set('closed');
    this.#heartbeat?.stop();
    this.#link?.drop();
    this.#link = null;
    this.#retired.forEach((link) => link.drop());
  }

  #urls(): readonly string[] {
    return [...this.options.urls, ...(this.options.fallbacks?.() ?? [])];
  }

  /** Dials the next URL. `null`: connected. */
  async #attempt(): Promise<LinkProblem | null> {
    const urls = this.#urls();
    if (this.#nextUrl >= urls.length) this.#nextUrl = 0;
    const url = urls[this.#nextUrl] ?? '';
    this.#nextUrl += 1;
    const { clock, dialTimeoutMs, slowDialTimeoutMs } = this.options;
    const startedAt = clock.now();
    const dialled = await this.#dial(url, { timeoutMs: this.#timeoutMs, signal: this.#abort.signal });
    const took = clock.now() - startedAt;
    if (!dialled.ok) {
      this.#hasTimedOut ||= took >= dialTimeoutMs;
      this.#failed(dialled.error);
      return dialled.error;
    }
    if (this.#abort.signal.aborted) {
      dialled.value.drop();
      return { code: 'unknown', url, detail: 'aborted' };
    }
    this.#hasTimedOut = false;
    this.#timeoutMs = took > dialTimeoutMs / 2 ? slowDialTimeoutMs : dialTimeoutMs;
    this.#use(dialled.value);
    return null;
  }

  /** Call when all URLs have failed. Returns whether the next dials get more time than the last. */
  #allowMoreTime(): boolean {
    if (!this.#hasTimedOut || this.#timeoutMs >= this.options.slowDialTimeoutMs) return false;
    this.#timeoutMs = this.options.slowDialTimeoutMs;
    return true;
  }

  #failed(problem: LinkProblem): void {
    const isRefusal = isAuthProblem(problem);
    this.#sinceRefusal = isRefusal ? 0 : this.#sinceRefusal + 1;
    // Where a refusal is not final, a server that is down must not hide that the others refuse.
    const isOneOfMany = this.options.persistent && this.#refusals > 0 && this.#sinceRefusal < this.#urls().length;
    if (!isRefusal && isOneOfMany) return;
    this.#problem = problem;
    this.#refusals = isRefusal ? this.#refusals + 1 : 0;
  }

  #use(link: ServerLink): void {
    const replaced = this.#link;
    this.#heartbeat?.stop();
    if (replaced) this.#retire(replaced);
    this.#link = link;
    this.#problem = null;
    this.#refusals = 0;
    this.#heartbeat = new Heartbeat(link, this.options.clock, this.options.pingIntervalMs, {
      answered: () => this.states.set('live'),
      stale: () => this.states.set('stale'),
      givenUp: () => link.drop(),
    });
    this.#linkListeners.emit(link, replaced);
    this.states.set('live');
    link.onEnd((problem) => this.#ended(link, problem));
  }

  #retire(link: ServerLink): void {
    const watch = (received: number) =>
      this.options.clock.after(retiredQuiet, () => {
        if (link.receivedCount() === received) link.drop();
        else cancel = watch(link.receivedCount());
      });
    let cancel: () => void = watch(link.receivedCount());
    this.#retired.add(link);
    link.onEnd(() => {
      cancel();
      this.#retired.delete(link);
    });
  }

  #ended(link: ServerLink, problem: LinkProblem | null): void {
    if (this.#link !== link) return;
    this.#link = null;
    this.#heartbeat?.stop();
    this.#heartbeat = null;
    if (this.states.state === 'closed') return;
    if (problem) this.#failed(problem);
    this.states.set('reconnecting');
    void this.#reconnect();
  }

  async #reconnect(): Promise<void> {
    const cause = this.#problem;
    for (let attempt = 1; ; attempt += 1) {
      const { length } = this.#urls();
      const round = attempt % length === 0 ? attempt / length : 0;
      const afterRefusal = this.#sinceRefusal === 0 ? Infinity : 0;
      await this.#pause(this.states.state === 'refused' ? afterRefusal : round);
      if (this.#isClosed()) return;
      const problem = await this.#attempt();
      if (problem === null || this.#isClosed()) return;
      if (round > 0) this.#allowMoreTime();
      const isRefused = this.#refusals >= maxAuthFailures;
      // Servers report expired or revoked credentials only once, and after that merely as invalid.
      if (isRefused && cause !== null && problem.code === 'wrongPassword') {
        if (cause.code === 'expiredCredentials') this.#problem = cause;
        else if (/revoked/i.test(cause.detail ?? '')) this.#problem = { ...problem, detail: cause.detail };
      }
      this.states.set(isRefused ? 'refused' : 'reconnecting');
      if (isRefused && !this.options.persistent) return;
    }
  }

  #isClosed(): boolean {
    return this.#abort.signal.aborted;
  }

  /** `round`: how many times all URLs have failed, or 0 while there is another one to try. */
  async #pause(round: number): Promise<void> {
    const { clock } = this.options;
    const base = round === 0 ? nextUrlAfter : Math.min(longestPause, firstPause * 2 ** (round - 1));
    const delay = base * (0.5 + clock.random());
    this.#attemptAt = clock.now() + delay;
    await sleep(clock, delay, this.#abort.signal);
    this.#attemptAt = null;
  }
}

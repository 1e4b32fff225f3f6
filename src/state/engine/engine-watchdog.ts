import type { EngineHome } from './engine-home.ts';

/**
 * The engine's health. `silent`: no message for 3 s, so everything shown is stale. `restarting`: a new worker or a new
 * socket to the service is on its way. `stopped`: the worker died three times within five minutes or never started, and
 * only the operator can restart it. The service is never given up on.
 */
export type EngineHealth = 'starting' | 'answering' | 'silent' | 'restarting' | 'stopped';

export interface EngineWatchdogDeps {
  readonly home: EngineHome;
  readonly onHealth: (health: EngineHealth) => void;
  readonly restart: () => void;
  readonly stop: () => void;
}

const unresponsiveAfter = 3;
const restartAfter = 10;
/** Seconds to wait for `hello`. A script that fails to load is reported immediately; this allows for a slow machine. */
const helloTimeout = 20;
const restarts = { most: 3, within: 5 * 60 };
/** Pause before a new socket to the service (ms). It doubles with each failure. */
const redialPause = { first: 250, longest: 2000 };

/**
 * Counts its own ticks without a message instead of comparing clocks, so time in which the page and its engine were
 * asleep or frozen does not count.
 */
export class EngineWatchdog {
  readonly #deps: EngineWatchdogDeps;
  #health: EngineHealth = 'starting';
  /** Seconds since the last message. */
  #quiet = 0;
  /** Seconds for which the page has been visible. */
  #second = 0;
  #restartedAt: number[] = [];
  #greeted = false;
  #lastMessageAt = Date.now();
  #timer: ReturnType<typeof setInterval> | null = null;
  #redial: ReturnType<typeof setTimeout> | undefined;
  #redialPause = redialPause.first;

  constructor(deps: EngineWatchdogDeps) {
    this.#deps = deps;
    this.visible(true);
  }

  started(): void {
    this.#greeted = false;
    this.#quiet = 0;
  }

  hello(): void {
    this.#greeted = true;
    this.#redialPause = redialPause.first;
    this.#set('answering');
  }

  beat(): void {
    this.#quiet = 0;
    this.#lastMessageAt = Date.now();
    if (this.#greeted && this.#health !== 'stopped') this.#set('answering');
  }

  /**
   * Before `hello`, an error in a worker means that the script is missing or blocked. Afterwards the engine survives and
   * reports errors itself.
   */
  error(): void {
    if (this.#deps.home === 'service') this.#redialSoon();
    else if (!this.#greeted) this.#stop();
  }

  visible(on: boolean): void {
    if (on && this.#timer === null) {
      if (this.#greeted && Date.now() - this.#lastMessageAt > unresponsiveAfter * 1000)
        this.#quiet = unresponsiveAfter - 1;
      this.#timer = setInterval(() => {
        this.#tick();
      }, 1000);
    } else if (!on && this.#timer !== null) {
      clearInterval(this.#timer);
      this.#timer = null;
    }
  }

  revive(): void {
    this.#restartedAt = [];
    this.#set('restarting');
    this.#deps.restart();
  }

  close(): void {
    this.visible(false);
    clearTimeout(this.#redial);
  }

  #tick(): void {
    if (this.#health === 'stopped') return;
    this.#second += 1;
    this.#quiet += 1;
    if (this.#deps.home === 'service' && this.#quiet >= restartAfter) this.#redialSoon();
    else if (!this.#greeted && this.#quiet >= helloTimeout) this.#stop();
    else if (this.#greeted && this.#quiet >= restartAfter) this.#restart();
    else if (this.#quiet >= unresponsiveAfter && !this.#isRedialling()) this.#set('silent');
  }

  #isRedialling(): boolean {
    return this.#deps.home === 'service' && this.#health === 'restarting';
  }

  #redialSoon(): void {
    this.started();
    this.#set('restarting');
    this.#deps.stop();
    clearTimeout(this.#redial);
    this.#redial = setTimeout(this.#deps.restart, this.#redialPause);
    this.#redialPause = Math.min(2 * this.#redialPause, redialPause.longest);
  }

  #restart(): void {
    this.#restartedAt = this.#restartedAt.filter((at) => this.#second - at < restarts.within);
    if (this.#restartedAt.length >= restarts.most) {
      this.#stop();
      return;
    }
    this.#restartedAt.push(this.#second);
    this.#set('restarting');
    this.#deps.restart();
  }

  #stop(): void {
    this.#set('stopped');
    this.#deps.stop();
  }

  #set(health: EngineHealth): void {
    if (health === this.#health) return;
    this.#health = health;
    this.#deps.onHealth(health);
  }
}

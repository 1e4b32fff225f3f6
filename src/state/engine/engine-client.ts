import { createStore, type StoreApi } from 'zustand/vanilla';
import type { OpName, Ops, TopicName } from '#contract/contract.ts';
import type { SealedCredentials } from '#contract/features/sign-in.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { protocolVersion, type EngineStatus, type FromEngine, type TopicFilter } from '#engine/protocol.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { ClockOffset } from './clock-offset.ts';
import type { EngineHome } from './engine-home.ts';
import type { EngineHandle, SpawnEngine } from './engine-port.ts';
import { EngineWatchdog, type EngineHealth } from './engine-watchdog.ts';
import { PendingCalls } from './pending-calls.ts';
import type { RowStore } from './row-store.ts';
import { Watches } from './watches.ts';

export interface EngineState {
  readonly health: EngineHealth;
  readonly status: EngineStatus | null;
  /** The rows are from a session that has ended: the worker could not sign in again, or the service has not yet. */
  readonly sessionLost: boolean;
  /** The page and the engine are from different builds. Only a reload fixes this. */
  readonly wrongBuild: boolean;
  /** How far the engine's clock is ahead of this browser's (ms). */
  readonly clockOffset: DurationMs;
  /** Who the service has admitted this page as. */
  readonly person: Person | null;
}

export interface CallOptions {
  /** Called when an action has been sent to the servers. */
  readonly onSent?: (() => void) | undefined;
  /** The call is a read that is repeated at this interval. See `RequestMessage`. */
  readonly every?: DurationMs | undefined;
}

/**
 * The page's client for the engine: calls, watches and the watchdog. Messages are applied immediately, never in an
 * animation frame, because those do not fire in a hidden tab.
 */
export class EngineClient {
  readonly state: StoreApi<EngineState> = createStore<EngineState>(() => ({
    health: 'starting',
    status: null,
    sessionLost: false,
    wrongBuild: false,
    clockOffset: 0,
    person: null,
  }));
  readonly home: EngineHome;
  readonly #spawn: SpawnEngine;
  readonly #build: string;
  readonly #calls = new PendingCalls();
  readonly #watches = new Watches();
  readonly #watchdog: EngineWatchdog;
  readonly #clockOffset = new ClockOffset();
  #port: EngineHandle | null = null;
  /** The current credentials, sealed. Sign-in does not wait for this, because browser storage may be slow. */
  #sealed: Promise<SealedCredentials | null> | null = null;
  #recovering = false;
  #isVisible = true;

  constructor(spawn: SpawnEngine, build: string, home: EngineHome = 'worker') {
    this.home = home;
    this.#spawn = spawn;
    this.#build = build;
    this.#watchdog = new EngineWatchdog({
      home,
      onHealth: (health) => {
        this.state.setState({ health });
      },
      restart: () => {
        this.#start();
      },
      stop: () => {
        this.#drop();
      },
    });
    this.#start();
  }

  /**
   * Calls the engine. Never rejects: a lost engine yields `engineLost`, which for an action means that the outcome is
   * unknown.
   */
  async request<Op extends OpName>(
    op: Op,
    args: Ops[Op]['args'],
    signal?: AbortSignal,
    { onSent = () => undefined, every }: CallOptions = {},
  ): Promise<Result<Ops[Op]['value'], OpError>> {
    const port = this.#port;
    if (port === null || this.#isServiceAway()) return err({ code: 'engineLost' });
    if (signal?.aborted === true) return err({ code: 'aborted' });
    // Never show one session's rows in the next.
    if (op === 'connect' || op === 'disconnect') this.#watches.clear();
    const call = this.#calls.open<Ops[Op]['value']>(onSent);
    const abort = () => {
      port.post({ type: 'abort', id: call.id });
    };
    signal?.addEventListener('abort', abort, { once: true });
    port.post({ type: 'req', id: call.id, op, args, ...(every === undefined ? {} : { every }) });
    const result = await call.result;
    signal?.removeEventListener('abort', abort);
    if (result.ok) this.#afterSuccess(op);
    return result;
  }

  /** Signs in with credentials that an earlier page has sealed. */
  async resume(sealed: SealedCredentials): Promise<Result<unknown, OpError>> {
    const result = await this.request('reconnectSealed', sealed);
    if (result.ok) this.#afterSuccess('connect');
    return result;
  }

  /** A topic's rows, shared by all callers with the same filter. The engine sends them while there is a subscriber. */
  rows<Topic extends TopicName>(topic: Topic, filter: TopicFilter = {}): RowStore<Topic> {
    return this.#watches.store(topic, filter);
  }

  /** Subscribes to a topic's rows. Returns an unsubscribe function. */
  subscribe(topic: TopicName, filter: TopicFilter, listener: () => void): () => void {
    return this.#watches.subscribe(topic, filter, listener);
  }

  /** Call whenever visibility changes. A frame that is not shown stays watched, because its host shows its status. */
  visible(on: boolean, isShown = true): void {
    this.#isVisible = on && isShown;
    this.#watchdog.visible(on);
    this.#port?.post({ type: 'visible', on: this.#isVisible });
  }

  /** Restarts the engine after the watchdog has given up on it. */
  revive(): void {
    this.#watchdog.revive();
  }

  /** Removes all that the page knows of the cluster, because the service no longer admits it. */
  forgetSession(): void {
    this.state.setState({ status: null, sessionLost: false, wrongBuild: false, person: null });
    this.#watches.clear();
    // Whatever is still on its way must not bring the data back.
    this.#watchdog.error();
  }

  close(): void {
    this.#watchdog.close();
    this.#drop();
  }

  #start(): void {
    this.#drop();
    const port = this.#spawn({
      message: (message) => {
        if (this.#port === port) this.#receive(message);
      },
      error: () => {
        if (this.#port !== port) return;
        // A reload would fail while the service is away.
        if (this.home === 'service') this.state.setState({ wrongBuild: false });
        this.#watchdog.error();
      },
    });
    this.#port = port;
    if (!this.#isVisible) port.post({ type: 'visible', on: false });
    // After a crash, sign in first. Until then the new worker would report no rows.
    if (this.home === 'service' || !this.#wasLoggedIn()) this.#watches.attach(port);
    this.#watchdog.started();
  }

  #drop(): void {
    this.#port?.close();
    this.#port = null;
    this.#watches.detach();
    this.#calls.lose();
    if (this.home === 'service' && this.#wasLoggedIn()) this.state.setState({ sessionLost: true });
  }

  #receive(message: FromEngine): void {
    this.#watchdog.beat();
    switch (message.type) {
      case 'hello':
        if (message.protocol !== protocolVersion || message.build !== this.#build) {
          this.state.setState({ wrongBuild: true });
          return;
        }
        this.state.setState({ wrongBuild: false, person: message.person ?? null });
        this.#watchdog.hello();
        if (this.home === 'worker') void this.#logInAgain();
        return;
      case 'res':
        this.#calls.settle(message.id, message.ok ? ok(message.value) : err(message.error));
        return;
      case 'sent':
        this.#calls.sent(message.id);
        return;
      case 'patch':
        this.#watches.patch(message);
        return;
      case 'status':
        this.#takeStatus(message.status);
        return;
      case 'beat':
        if (this.home === 'service') this.#takeTime(message.at);
        return;
      case 'fault':
      case 'unwatched':
        return;
    }
  }

  /** A new engine starts out signed out. Its predecessor's status stays, and with it the screen, until that changes. */
  #takeStatus(status: EngineStatus): void {
    const { status: last, sessionLost } = this.state.getState();
    if (this.home === 'worker') {
      if (status.link !== 'closed' || !(this.#recovering || sessionLost)) this.state.setState({ status });
    } else if (status.identity === null) {
      // The service reports no problem during an attempt, so the reason would come and go.
      const problem = status.problem ?? last?.problem ?? null;
      if (last === null || !this.#wasLoggedIn()) this.state.setState({ status: { ...status, problem } });
      else
        this.state.setState({
          status: { ...last, link: 'reconnecting', connectedTo: null, problem },
          sessionLost: true,
        });
    } else this.state.setState({ status, sessionLost: false });
  }

  #takeTime(engineTime: number): void {
    const clockOffset = this.#clockOffset.note(engineTime, Date.now());
    if (clockOffset !== this.state.getState().clockOffset) this.state.setState({ clockOffset });
  }

  #afterSuccess(op: OpName): void {
    if (op === 'connect') {
      if (this.state.getState().sessionLost && this.#port !== null) this.#watches.attach(this.#port);
      this.state.setState({ sessionLost: false });
    }
    if (op === 'connect' || op === 'settings') {
      this.#sealed = this.request('seal', null).then((sealed) => (sealed.ok ? sealed.value : null));
    } else if (op === 'disconnect') {
      this.#sealed = null;
    }
  }

  /** Signs in after a crash with the sealed credentials, if there are any. Otherwise the operator has to. */
  async #logInAgain(): Promise<void> {
    const port = this.#port;
    if (port === null || !this.#wasLoggedIn()) return;
    this.#recovering = true;
    const sealed = await this.#sealed;
    const again = sealed === null ? null : await this.request('reconnectSealed', sealed);
    this.#recovering = false;
    if (this.#port !== port) return;
    if (again?.ok === true) this.#watches.attach(port);
    else this.state.setState({ sessionLost: true });
  }

  /** A request would wait for the next socket, and a change could be made long after the user has given up on it. */
  #isServiceAway(): boolean {
    const { health, wrongBuild } = this.state.getState();
    return this.home === 'service' && (wrongBuild || health === 'restarting');
  }

  #wasLoggedIn(): boolean {
    return (this.state.getState().status?.identity ?? null) !== null;
  }
}

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { OpError } from '../domain/session/access/errors';
import {
  protocolVersion,
  type EngineStatus,
  type FromEngine,
  type OpName,
  type Ops,
  type SealedCredentials,
  type TopicFilter,
  type TopicName,
} from '../engine/protocol';
import { err, ok, type Result } from '../lib/result';
import type { EngineHandle, SpawnEngine } from './engine-port';
import { EngineWatchdog, type EngineHealth } from './engine-watchdog';
import { PendingCalls } from './pending-calls';
import type { RowStore } from './row-store';
import { Watches } from './watches';

export interface EngineState {
  readonly health: EngineHealth;
  readonly status: EngineStatus | null;
  /** The engine was lost and could not sign in again by itself. */
  readonly sessionLost: boolean;
  /** The page and the engine are from different builds. Only a reload fixes this. */
  readonly wrongBuild: boolean;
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
  }));
  readonly #spawn: SpawnEngine;
  readonly #build: string;
  readonly #calls = new PendingCalls();
  readonly #watches = new Watches();
  readonly #watchdog: EngineWatchdog;
  #port: EngineHandle | null = null;
  /** The current credentials, sealed. Sign-in does not wait for this, because browser storage may be slow. */
  #sealed: Promise<SealedCredentials | null> | null = null;
  #recovering = false;

  constructor(spawn: SpawnEngine, build: string) {
    this.#spawn = spawn;
    this.#build = build;
    this.#watchdog = new EngineWatchdog({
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
   * unknown. `onSent` is called when an action has been sent to the servers.
   */
  async request<Op extends OpName>(
    op: Op,
    args: Ops[Op]['args'],
    signal?: AbortSignal,
    onSent: () => void = () => undefined,
  ): Promise<Result<Ops[Op]['value'], OpError>> {
    const port = this.#port;
    if (port === null) return err({ code: 'engineLost' });
    if (signal?.aborted === true) return err({ code: 'aborted' });
    // Never show one session's rows in the next.
    if (op === 'connect' || op === 'disconnect') this.#watches.clear();
    const call = this.#calls.open<Ops[Op]['value']>(onSent);
    const abort = () => {
      port.post({ type: 'abort', id: call.id });
    };
    signal?.addEventListener('abort', abort, { once: true });
    port.post({ type: 'req', id: call.id, op, args });
    const result = await call.result;
    signal?.removeEventListener('abort', abort);
    if (result.ok) this.#afterSuccess(op);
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

  /** Call whenever the page's visibility changes. */
  visible(on: boolean): void {
    this.#watchdog.visible(on);
    this.#port?.post({ type: 'visible', on });
  }

  /** Restarts the engine after the watchdog has given up on it. */
  revive(): void {
    this.#watchdog.revive();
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
        if (this.#port === port) this.#watchdog.error();
      },
    });
    this.#port = port;
    // After a crash, sign in first. Until then the new engine would report no rows.
    if (!this.#wasLoggedIn()) this.#watches.attach(port);
    this.#watchdog.started();
  }

  #drop(): void {
    this.#port?.close();
    this.#port = null;
    this.#watches.detach();
    this.#calls.lose();
  }

  #receive(message: FromEngine): void {
    this.#watchdog.beat();
    switch (message.type) {
      case 'hello':
        if (message.protocol !== protocolVersion || message.build !== this.#build) {
          this.state.setState({ wrongBuild: true });
          return;
        }
        this.#watchdog.hello();
        void this.#logInAgain();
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
        // A new engine starts out closed. Keep its predecessor's status until it has signed in again.
        if (message.status.link === 'closed' && (this.#recovering || this.state.getState().sessionLost)) return;
        this.state.setState({ status: message.status });
        return;
      case 'beat':
      case 'fault':
        return;
    }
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

  #wasLoggedIn(): boolean {
    return (this.state.getState().status?.identity ?? null) !== null;
  }
}

import * as v from 'valibot';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ConnectRequest, SealedCredentials } from '#contract/features/sign-in.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { preferences } from '#lib/storage.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { installationSettings } from '#state/installation.ts';

export type WallSignInState =
  /** `refused`: the role of a user that was signed out again. */
  | { readonly phase: 'asking'; readonly refused: 'system' | 'tenant' | 'unknown' | null }
  /** `isStored`: the sign-in outlasts this page; `null` while it is being stored. `problem`: why the latest attempt failed. */
  | { readonly phase: 'kept'; readonly isStored: boolean | null; readonly problem: ConnectProblem | null };

/** Between attempts to sign in, and before a worker that keeps dying is started again (ms). */
const retryPause: DurationMs = 5000;

const bytes = v.pipe(
  v.array(v.number()),
  v.transform((numbers) => new Uint8Array(numbers)),
);
const storedSchema = v.pipe(v.string(), v.parseJson(), v.object({ keyName: v.string(), iv: bytes, data: bytes }));

/** Keeps a wall without the service signed in, for ever and only as an observer. */
export class WallSignIn {
  readonly state = createStore<WallSignInState>(() => ({ phase: 'asking', refused: null }));
  readonly #client: EngineClient;
  readonly #storageKey: string;
  #sealed: SealedCredentials | null;
  /** What was typed, for as long as it could not be sealed. */
  #typed: ConnectRequest | null = null;
  /** A sign-out does not wait for a sign-in to end, so there can be two. */
  #running = 0;
  #pause: ReturnType<typeof setTimeout> | null = null;

  /** Each `name` has a sign-in of its own, so that one browser can show several clusters. */
  constructor(client: EngineClient, name: string) {
    this.#client = client;
    this.#storageKey = `conclave.wall.${name}`;
    const stored = v.safeParse(storedSchema, preferences.get(this.#storageKey));
    this.#sealed = stored.success ? stored.output : null;
    if (stored.success) this.#set({ phase: 'kept', isStored: true, problem: null });
  }

  start(): void {
    this.#client.state.subscribe(() => this.#check());
    this.#check();
  }

  /** Call after a sign-in from the form. */
  noteTyped(request: ConnectRequest): void {
    if (this.#sealed === null && this.state.getState().phase === 'kept') this.#typed = request;
  }

  /** Signs out and deletes what is stored. */
  async forget(refused: 'system' | 'tenant' | 'unknown' | null = null): Promise<void> {
    this.#sealed = null;
    this.#typed = null;
    preferences.remove(this.#storageKey);
    this.#set({ phase: 'asking', refused: null });
    await this.#alone(() => this.#client.request('disconnect', null));
    if (refused !== null) this.#set({ phase: 'asking', refused });
  }

  #check(): void {
    if (this.#running > 0) return;
    const { health, status, sessionLost } = this.#client.state.getState();
    const { phase } = this.state.getState();
    const identity = sessionLost || status?.link === 'refused' ? null : status?.identity;
    const role = identity?.isRoleAssumed === true ? 'unknown' : identity?.role;
    // A cluster that is just starting may not report the role of a user who is known to be an observer.
    if (role === 'system' || ((role === 'unknown' || role === 'tenant') && phase === 'asking')) void this.forget(role);
    else if (role === 'observer' && phase === 'asking') void this.#alone(() => this.#keep());
    else if (this.#pause !== null) return;
    else if (health === 'stopped') this.#after(() => this.#client.revive());
    else if (health === 'answering' && role === undefined && (this.#sealed ?? this.#typed) !== null)
      void this.#alone(() => this.#signInAgain());
  }

  async #keep(): Promise<void> {
    this.#sealed = null;
    preferences.remove(this.#storageKey);
    this.#set({ phase: 'kept', isStored: null, problem: null });
    const sealed = await this.#client.request('seal', null);
    if (this.state.getState().phase !== 'kept') return;
    if (!sealed.ok || sealed.value === null) {
      this.#set({ phase: 'kept', isStored: false, problem: null });
      return;
    }
    const { keyName, iv, data } = sealed.value;
    this.#sealed = sealed.value;
    this.#typed = null;
    preferences.set(this.#storageKey, JSON.stringify({ keyName, iv: [...iv], data: [...data] }));
    this.#set({ phase: 'kept', isStored: true, problem: null });
  }

  async #signInAgain(): Promise<void> {
    const [sealed, typed] = [this.#sealed, this.#typed];
    const [state, problem] = [this.state.getState(), this.#client.state.getState().status?.problem ?? null];
    // The engine reports no problem during an attempt, so the reason would come and go.
    if (state.phase === 'kept' && problem !== null) this.#set({ ...state, problem });
    const result = sealed ? await this.#client.resume(sealed) : typed && (await this.#client.request('connect', typed));
    // It was forgotten meanwhile.
    if (result === null || (this.#sealed ?? this.#typed) === null) return;
    const isStored = sealed !== null;
    if (result.ok) {
      this.#set({ phase: 'kept', isStored, problem: null });
      await this.#client.request('settings', installationSettings());
    } else if (result.error.code === 'connect') this.#set({ phase: 'kept', isStored, problem: result.error.problem });
    // The key is gone, or the browser's storage is slow. Attempts continue behind the form.
    else if (result.error.code === 'notAvailable') this.#set({ phase: 'asking', refused: null });
  }

  async #alone(work: () => Promise<unknown>): Promise<void> {
    this.#running += 1;
    await work();
    this.#running -= 1;
    this.#after(() => undefined);
  }

  #after(act: () => void): void {
    if (this.#pause !== null) clearTimeout(this.#pause);
    this.#pause = setTimeout(() => {
      this.#pause = null;
      act();
      this.#check();
    }, retryPause);
  }

  #set(state: WallSignInState): void {
    this.state.setState(state, true);
  }
}

export function useWallSignIn(signIn: WallSignIn): WallSignInState {
  return useStore(signIn.state);
}

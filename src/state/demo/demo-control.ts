import * as v from 'valibot';
import { createStore, useStore } from 'zustand';
import { postToDemo } from './demo-post.ts';

const stateSchema = v.object({
  servers: v.array(v.object({ name: v.string(), state: v.picklist(['running', 'frozen', 'stopped']) })),
  /** The name that a new server would get; `null` if the demo has enough. */
  newServer: v.nullable(v.string()),
  faults: v.array(
    v.object({ name: v.picklist(['slow-worker', 'failing-message', 'damaged-replica']), isActive: v.boolean() }),
  ),
});

export type DemoState = v.InferOutput<typeof stateSchema>;
export type ShopFault = DemoState['faults'][number];

export type DemoCommand =
  | { readonly action: 'kill' | 'start' | 'freeze' | 'thaw' | 'add' | 'remove'; readonly server: string }
  | { readonly action: 'cause' | 'mend'; readonly fault: ShopFault['name'] };

interface DemoReading {
  /** `unknown` while the demo does not respond, and `ended` once another run of it has refused this page's code. */
  readonly state: DemoState | 'unknown' | 'ended';
  readonly running: DemoCommand | null;
  /** Why the last command failed. The reason is in the demo's words, and `null` if it did not respond. */
  readonly failure: { readonly reason: string | null } | null;
}

const pollMs = 2_000;

/** Reads the state of the demo's servers and faults from the process of `npm start`, and sends it commands. */
export class DemoControl {
  readonly store = createStore<DemoReading>(() => ({ state: 'unknown', running: null, failure: null }));
  readonly #code: string;

  constructor(code: string) {
    this.#code = code;
  }

  /** Stops at a refused code, because the demo locks everybody out after 20 of those. */
  async follow(): Promise<void> {
    await this.#ask();
    if (this.store.getState().state !== 'ended') setTimeout(() => void this.follow(), pollMs);
  }

  async send(command: DemoCommand): Promise<void> {
    this.store.setState({ running: command, failure: null });
    const failure = await this.#ask(command);
    this.store.setState({ running: null, failure });
  }

  async #ask(command?: DemoCommand): Promise<DemoReading['failure']> {
    try {
      const reply = await postToDemo('demo/panel', { code: this.#code, command });
      if (reply.status === 409) return { reason: (await reply.text()).trim() };
      const isRefused = reply.status === 403 || reply.status === 429;
      this.store.setState({ state: isRefused ? 'ended' : v.parse(stateSchema, await reply.json()) });
      return null;
    } catch {
      this.store.setState({ state: 'unknown' });
      return { reason: null };
    }
  }
}

export const useDemo = (control: DemoControl): DemoReading => useStore(control.store);

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Scope } from '#domain/session/access/scopes.ts';

/** What the host of this page has set. */
export interface FrameSettings {
  readonly scopes: readonly Scope[];
  /** `full`: the frame shows its own navigation. */
  readonly chrome: 'full' | 'none';
  /** The host makes the frame as tall as its content, so the frame does not scroll. */
  readonly autoHeight: boolean;
  /** Asks in the host's own page. `null`: the host leaves confirmation to the frame. */
  readonly confirm: ((question: HostQuestion, signal: AbortSignal) => Promise<boolean>) | null;
}

export interface HostQuestion {
  /** Stable, such as `streamDelete`. */
  readonly action: string;
  /** One sentence, in the frame's language. */
  readonly summary: string;
}

/** `null`: this page has no host. */
export const frameSettings = createStore<FrameSettings | null>(() => null);

export function useFrame(): FrameSettings | null {
  return useStore(frameSettings);
}

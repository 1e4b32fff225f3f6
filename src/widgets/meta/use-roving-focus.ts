import { useState, type KeyboardEvent } from 'react';

export interface RovingFocus {
  /** The peer that holds the tab stop; `null` if none has had focus yet. */
  readonly active: string | null;
  readonly setActive: (peer: string) => void;
  readonly onKeyDown: (event: KeyboardEvent<HTMLElement>) => void;
}

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/**
 * Gives all peers of a diagram one tab stop; arrow keys, Home and End move between them. Each peer is an element with
 * `data-member`. Attach `onKeyDown` to their container.
 */
export function useRovingFocus(): RovingFocus {
  const [active, setActive] = useState<string | null>(null);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const peers = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-member]')];
    const at = peers.findIndex((peer) => peer === event.target);
    if (at === -1) return;
    const step = steps[event.key];
    const ends: Readonly<Record<string, number>> = { Home: 0, End: peers.length - 1 };
    const to = step === undefined ? ends[event.key] : (at + step + peers.length) % peers.length;
    const next = to === undefined ? undefined : peers[to];
    if (next === undefined) return;
    event.preventDefault();
    setActive(next.dataset['member'] ?? null);
    next.focus();
  };
  return { active, setActive, onKeyDown };
}

import { useEffect } from 'react';
import { isTyping } from '#ui/keys.ts';
import type { Destination } from './nav.ts';

export interface ShortcutActions {
  readonly cluster: string;
  readonly destinations: readonly Destination[];
  readonly onPalette: () => void;
  /** Buffers what is typed after Ctrl-K while the palette is still loading. */
  readonly typed: { current: string };
  readonly onHelp: () => void;
  readonly onViews: () => void;
}

/** How long `g` waits for the next key, in ms. */
const chordTimeoutMs = 1200;
/** How long keystrokes are buffered for the palette, in ms. */
const paletteBufferMs = 3000;

/** Global keyboard shortcuts. None of them changes the cluster. */
export function useShortcuts({ cluster, destinations, onPalette, onHelp, onViews, typed }: ShortcutActions): void {
  useEffect(() => {
    let pressedG = -Infinity;
    let pressedK = -Infinity;
    const onKey = (event: KeyboardEvent) => {
      if (event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey) && !event.altKey) {
        event.preventDefault();
        pressedK = event.timeStamp;
        typed.current = '';
        onPalette();
        return;
      }
      if (isTyping(event) || document.querySelector('dialog[open]') !== null) {
        // Nothing is left to buffer once a field or the palette gets the keys.
        pressedK = -Infinity;
        return;
      }
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.timeStamp - pressedK < paletteBufferMs && event.key.length === 1) {
        event.preventDefault();
        typed.current += event.key;
        return;
      }
      if (event.key === '?') onHelp();
      else if (event.key === 'g') pressedG = event.timeStamp;
      else if (event.timeStamp - pressedG < chordTimeoutMs) {
        pressedG = -Infinity;
        const item = destinations.find((known) => known.key === event.key);
        if (item === undefined) return;
        event.preventDefault();
        location.assign(item.href(cluster));
      } else if (event.key === 'v') {
        // Or it would be the first letter of the view's name.
        event.preventDefault();
        onViews();
      }
    };
    document.addEventListener('keydown', onKey);
    return () => {
      document.removeEventListener('keydown', onKey);
    };
  }, [cluster, destinations, onPalette, onHelp, onViews, typed]);
}

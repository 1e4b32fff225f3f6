import { useLayoutEffect, useReducer, useState } from 'react';

/** Rendering and laying out this many rows takes about 30 ms on a slow machine. */
const maxNewRows = 4;

/** The keys of the rows that are in the document. */
class DrawnRows {
  #keys: ReadonlySet<string> = new Set();

  /** Those that are drawn already, and the first few others. */
  admit(keys: readonly string[]): ReadonlySet<string> {
    const fresh = keys.filter((key) => !this.#keys.has(key)).slice(0, maxNewRows);
    return new Set([...keys.filter((key) => this.#keys.has(key)), ...fresh]);
  }

  set(keys: ReadonlySet<string>): void {
    this.#keys = keys;
  }
}

/** Which of the visible rows to render now. If a table gets a whole screen of new ones, the rest follow frame by frame. */
export function useGradualRows(keys: readonly string[], isAtOnce: boolean): ReadonlySet<string> {
  const [drawn] = useState(() => new DrawnRows());
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const admitted = isAtOnce ? new Set(keys) : drawn.admit(keys);
  useLayoutEffect(() => {
    drawn.set(admitted);
    if (keys.every((key) => admitted.has(key))) return;
    const frame = requestAnimationFrame(renderAgain);
    return () => cancelAnimationFrame(frame);
  });
  return admitted;
}

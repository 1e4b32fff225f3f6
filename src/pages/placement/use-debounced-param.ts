import { useEffect, useRef, useState } from 'react';

/** In ms. Browsers throttle a URL that changes on every repeat of a held key, and each change costs a few ms. */
const debounceMs = 250;

interface DebouncedState<Value> {
  readonly value: Value;
  /** The URL value last seen, and the one last written by this hook. */
  readonly seen: string;
  readonly written: string;
  /** How often the URL was changed from outside. */
  readonly externalChanges: number;
}

/** State for a URL parameter changed by keyboard. The screen updates immediately, the URL once the keys stop. */
export function useDebouncedParam<Value>(
  text: string,
  valueOf: (text: string) => Value,
  textOf: (value: Value) => string,
  write: (text: string) => void,
): readonly [Value, (value: Value) => void] {
  const [kept, keep] = useState<DebouncedState<Value>>(() => ({
    value: valueOf(text),
    seen: text,
    written: text,
    externalChanges: 0,
  }));
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), [kept.externalChanges]);
  // An external URL change wins, also over a write that is still pending. A value written by this hook may be older
  // than the screen.
  if (text !== kept.seen)
    keep(
      text === kept.written
        ? { ...kept, seen: text }
        : { value: valueOf(text), seen: text, written: text, externalChanges: kept.externalChanges + 1 },
    );
  const change = (value: Value) => {
    keep((before) => ({ ...before, value }));
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      const written = textOf(value);
      keep((before) => ({ ...before, written }));
      write(written);
    }, debounceMs);
  };
  return [kept.value, change];
}

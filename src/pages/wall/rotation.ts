import { createContext, useCallback, useContext, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { WallPage, WallSettings } from '#widgets/wall/wall-settings.ts';

/** The longest time for one screenful of a long list (ms). */
const maxScreenfulTime: DurationMs = 8000;

interface Pacing {
  readonly screenfulTime: DurationMs;
  /** Keeps the page until the returned function is called. */
  readonly hold: () => () => void;
}

export const PacingContext = createContext<Pacing>({ screenfulTime: maxScreenfulTime, hold: () => () => undefined });

/** The page whose turn it is. A page stays for its time, and until its lists have shown all their rows. */
export function useRotation(
  { pages, rotate }: Pick<WallSettings, 'pages' | 'rotate'>,
  isPaused: boolean,
): { readonly page: WallPage; readonly pacing: Pacing } {
  const [turn, setTurn] = useState(0);
  const [isDue, setDue] = useState(false);
  const [holds, setHolds] = useState(0);
  // After a pause, the first page says that it is over.
  const next = isPaused ? 0 : turn + Number(isDue && holds === 0);
  if (next !== turn || (isPaused && isDue)) {
    setTurn(next);
    setDue(false);
  }
  useEffect(() => {
    if (isPaused || isDue) return;
    const timer = setTimeout(() => setDue(true), rotate);
    return () => clearTimeout(timer);
  }, [turn, isDue, isPaused, rotate]);
  const hold = useCallback(() => {
    setHolds((count) => count + 1);
    return () => setHolds((count) => count - 1);
  }, []);
  const pacing = useMemo(() => ({ screenfulTime: Math.min(rotate, maxScreenfulTime), hold }), [rotate, hold]);
  return { page: pages[turn % pages.length] ?? pages[0], pacing };
}

/** Which of a list's screenfuls to show. */
export function useScreenful(count: number): number {
  const { screenfulTime, hold } = useContext(PacingContext);
  const [step, setStep] = useState(0);
  const isLong = count > 1;
  if (!isLong && step > 0) setStep(0);
  useEffect(() => {
    if (!isLong) return;
    const timer = setInterval(() => setStep((last) => last + 1), screenfulTime);
    return () => clearInterval(timer);
  }, [isLong, screenfulTime]);
  const isUnfinished = isLong && step < count;
  useLayoutEffect(() => (isUnfinished ? hold() : undefined), [isUnfinished, hold]);
  return isLong ? step % count : 0;
}

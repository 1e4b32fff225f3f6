import { clsx } from 'clsx';
import { createContext, useContext } from 'react';
import { Mark } from '#ui/mark.tsx';
import type { Tone } from '#ui/tone.ts';

/** Whether the data is recent enough for anything to be shown as fine. */
export const IsLiveContext = createContext(false);

interface WallMarkProps {
  readonly tone: Tone;
  /** Takes the colour of the text, on a coloured band. */
  readonly isPlain?: boolean;
}

/** A status mark in the size of its text. Every mark on a wall is one of these, so nothing is green unless it is live. */
export function WallMark({ tone, isPlain = false }: WallMarkProps) {
  const shown = useContext(IsLiveContext) || tone !== 'ok' ? tone : 'unknown';
  return (
    <span data-tone={shown} className="flex shrink-0">
      <Mark tone={shown} className={clsx('size-[0.75em]', isPlain && 'text-current!')} />
    </span>
  );
}

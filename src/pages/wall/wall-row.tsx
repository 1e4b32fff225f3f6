import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { toneText, type Tone } from '#ui/tone.ts';
import { WallMark } from './wall-mark.tsx';

interface WallRowProps {
  /** `null`: the row has no state. */
  readonly tone: Tone | null;
  readonly name: ReactNode;
  /** Follows the name, more quietly. */
  readonly note?: ReactNode;
  /** At the right. */
  readonly value: ReactNode;
  readonly valueTone?: Tone | undefined;
  /** From 0 to 1: a bar below the text. */
  readonly share?: number | undefined;
  /** Of something that is not responding. */
  readonly isHatched?: boolean;
  /** The name is shortened, so that the value stays beside it. */
  readonly isNarrow?: boolean;
  readonly testId: string;
}

/** One line of a list. What does not fit beside the name goes below it. */
export function WallRow({
  tone,
  name,
  note,
  value,
  valueTone,
  share,
  isHatched = false,
  isNarrow,
  testId,
}: WallRowProps) {
  return (
    <div
      data-testid={testId}
      className={clsx(
        'flex gap-3 border-t border-line pt-1',
        share === undefined ? 'pb-1' : 'pb-2.5',
        isHatched && 'wall-hatched',
      )}
    >
      {tone !== null && (
        <span className="wall-name flex h-lh items-center">
          <WallMark tone={tone} />
        </span>
      )}
      <div className="relative flex min-w-0 flex-1 flex-wrap items-baseline gap-x-4">
        <span className={clsx('wall-name flex min-w-0 wrap-anywhere', isNarrow && 'flex-1 basis-[2.5em]')}>{name}</span>
        {note && <span className="flex min-w-0 text-text-2 wrap-anywhere">{note}</span>}
        <span className={clsx('ml-auto text-right', valueTone === undefined ? 'text-text-2' : toneText[valueTone])}>
          {value}
        </span>
        {share !== undefined && (
          <span className="absolute top-full left-0 h-1 bg-ramp-3" style={{ width: `${(share * 100).toFixed(1)}%` }} />
        )}
      </div>
    </div>
  );
}

import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { Mark } from './mark.tsx';
import { toneText, type Tone } from './tone.ts';

export interface ChipProps {
  /** Shows this tone's mark before the text. */
  readonly tone?: Tone | undefined;
  /** Exact or longer text, for hover and screen readers. */
  readonly title?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A short bordered value, such as a response count, tag or version. */
export function Chip({ tone, title, className, children }: ChipProps) {
  return (
    <span
      title={title}
      className={clsx(
        'type-small inline-flex h-6 items-center gap-1.5 rounded-control border border-line px-2 whitespace-nowrap',
        tone === undefined ? 'text-text-2' : toneText[tone],
        className,
      )}
    >
      {tone !== undefined && <Mark tone={tone} size={10} />}
      {children}
    </span>
  );
}

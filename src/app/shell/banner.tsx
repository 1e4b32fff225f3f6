import type { ReactNode } from 'react';
import { Mark } from '#ui/mark.tsx';
import type { Tone } from '#ui/tone.ts';

interface BannerProps {
  readonly tone: Tone;
  readonly title: string;
  readonly body: string;
  readonly action?: ReactNode;
  /** Further rows. */
  readonly children?: ReactNode;
}

export function Banner({ tone, title, body, action, children }: BannerProps) {
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-b border-line bg-raised px-3 py-2 sm:px-5">
      <div role="alert" className="flex items-center gap-2">
        <Mark tone={tone} />
        <p className="type-strong">{title}</p>
      </div>
      <p className="text-text-2">{body}</p>
      {action !== undefined && action !== null && <div className="ml-auto">{action}</div>}
      {children}
    </div>
  );
}

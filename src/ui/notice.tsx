import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { CodeBlock } from './code-block.tsx';
import { Mark } from './mark.tsx';
import { toneText, toneTint, type Tone } from './tone.ts';

export interface NoticeProps {
  readonly tone: Tone;
  readonly title: ReactNode;
  readonly code?: { readonly text: string; readonly label: string; readonly copy: string; readonly copied: string };
  readonly actions?: ReactNode;
  /** Announces the notice to screen readers when it appears. For the result of a user action. */
  readonly announce?: boolean;
  readonly children?: ReactNode;
}

/** A notice with a title, an explanation, actions and optional text to copy. */
export function Notice({ tone, title, code, actions, announce = false, children }: NoticeProps) {
  return (
    <div
      {...(announce ? { role: 'alert' } : {})}
      data-tone={tone}
      className={clsx('flex gap-2.5 rounded-panel p-3', toneTint[tone])}
    >
      <Mark tone={tone} className="mt-1" />
      <div className="flex min-w-0 flex-1 flex-col gap-2">
        <p className={clsx('type-strong', toneText[tone])}>{title}</p>
        {children !== undefined && <div className="flex flex-col gap-2 text-text-2 empty:hidden">{children}</div>}
        {code !== undefined && <CodeBlock {...code} />}
        {actions !== undefined && <div className="flex flex-wrap gap-2 empty:hidden">{actions}</div>}
      </div>
    </div>
  );
}

import { clsx } from 'clsx';
import type { ReactNode } from 'react';

/** Each layout puts the control's label first, so that the key follows it on the same line. */
const layouts = {
  field: 'gap-y-1 [&_label]:order-first [&>div]:contents [&>div>div]:w-full',
  checkbox:
    '[&_input]:order-first [&_input]:self-start [&_label]:order-first [&>div]:contents [&>div>div]:contents [&>div>div>div]:w-full [&>div>div>div]:pl-5',
  group: 'gap-y-1 [&_legend]:sr-only [&>fieldset]:w-full',
} as const;

interface WithKeyProps {
  readonly configKey: string;
  readonly layout: keyof typeof layouts;
  /** The visible heading of a group. Its accessible name still comes from the hidden legend. */
  readonly caption?: string;
  readonly children: ReactNode;
}

/** Shows a configuration key beside a control's label, outside its accessible name. */
export function WithKey({ configKey, layout, caption, children }: WithKeyProps) {
  return (
    <div className={clsx('flex min-w-0 flex-wrap content-start items-baseline gap-x-2', layouts[layout])}>
      {caption !== undefined && (
        <span aria-hidden className="type-label text-text-3">
          {caption}
        </span>
      )}
      <code translate="no" className="type-mono text-text-3">
        {configKey}
      </code>
      {children}
    </div>
  );
}

import { clsx } from 'clsx';
import type { ReactNode } from 'react';

export interface KeyValue {
  readonly label: string;
  /** The label is a name, which may occur twice. */
  readonly isName?: boolean;
  readonly value: ReactNode;
  /** The exact value if `value` is rounded. */
  readonly title?: string | undefined;
}

/** Labels and values in two columns. */
export function KeyValues({ items, className }: { readonly items: readonly KeyValue[]; readonly className?: string }) {
  return (
    <dl className={clsx('grid grid-cols-[minmax(6rem,auto)_1fr] gap-x-4 gap-y-1.5', className)}>
      {items.map((item, index) => (
        <div key={item.isName === true ? index : item.label} className="contents">
          <dt className="text-text-3">{item.label}</dt>
          <dd title={item.title} className="min-w-0 break-words">
            {item.value}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Headline numbers side by side. */
export function StatRow({ items }: { readonly items: readonly KeyValue[] }) {
  return (
    <dl className="grid grid-cols-2 gap-x-6 gap-y-3 @2xl:grid-flow-col @2xl:auto-cols-fr @2xl:grid-cols-none">
      {items.map((item) => (
        <div key={item.label} className="min-w-0">
          <dt className="type-label text-text-3">{item.label}</dt>
          <dd title={item.title} className="type-title">
            {item.value}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** An emphasised number with a muted unit. */
export function Amount({
  value,
  unit,
  title,
}: {
  readonly value: string;
  readonly unit?: string;
  readonly title?: string;
}) {
  return (
    <span title={title} className="whitespace-nowrap">
      {value}
      {unit !== undefined && unit !== '' && <span className="text-[0.85em] text-text-3">&nbsp;{unit}</span>}
    </span>
  );
}

import type { ReactNode } from 'react';

export interface EmptyStateProps {
  /** Why the list is empty: none exist, filtered out, not permitted or unknown. */
  readonly title: string;
  readonly children?: ReactNode;
  /** The next step. */
  readonly action?: ReactNode;
}

/** Rendered inside the frame of the list that it replaces. */
export function EmptyState({ title, children, action }: EmptyStateProps) {
  return (
    <div className="flex flex-col items-start gap-1 px-3 py-6">
      <p className="type-strong">{title}</p>
      {children !== undefined && <div className="text-text-2">{children}</div>}
      {action !== undefined && <div className="mt-2">{action}</div>}
    </div>
  );
}

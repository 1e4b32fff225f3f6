import type { ReactNode } from 'react';

export interface ConnectFrameProps {
  /** The product's logo and name. */
  readonly mark: ReactNode;
  /** Controls at the right end of the row with the product mark, such as the language switch. */
  readonly settings?: ReactNode;
  readonly title: string;
  readonly lead: string;
  readonly children: ReactNode;
}

/** The layout of a screen that is shown until there is a cluster to show. */
export function ConnectFrame({ mark, settings, title, lead, children }: ConnectFrameProps) {
  return (
    <div className="min-h-dvh overflow-y-auto">
      <main className="mx-auto flex max-w-2xl flex-col gap-6 px-4 py-8">
        <header className="flex flex-col gap-1">
          <div className="flex items-center justify-between gap-3">
            {mark}
            {settings}
          </div>
          <h1 className="type-title">{title}</h1>
          <p className="text-text-2">{lead}</p>
        </header>
        {children}
      </main>
    </div>
  );
}

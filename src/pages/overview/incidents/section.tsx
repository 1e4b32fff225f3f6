import type { ReactNode } from 'react';

interface SectionProps {
  readonly title: string;
  /** A control beside the title. */
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

/** One part of the guide. */
export function Section({ title, aside, children }: SectionProps) {
  return (
    <section className="flex flex-col gap-2">
      <div className="flex items-center justify-between gap-2">
        <h3 className="type-section">{title}</h3>
        {aside}
      </div>
      {children}
    </section>
  );
}

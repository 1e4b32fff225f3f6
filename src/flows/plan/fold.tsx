import { ChevronRight } from 'lucide-react';
import type { ComponentProps } from 'react';

/** A row that opens to show what most people do not need. */
export function Fold({ title, children, ...details }: ComponentProps<'details'> & { readonly title: string }) {
  return (
    <details {...details} className="group/fold border-t border-line">
      <summary className="flex list-none items-center gap-2 py-2 [&::-webkit-details-marker]:hidden">
        <ChevronRight size={14} aria-hidden className="shrink-0 text-text-3 group-open/fold:rotate-90" />
        {title}
      </summary>
      <div className="flex flex-col gap-3 pb-3">{children}</div>
    </details>
  );
}

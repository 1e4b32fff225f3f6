import { createContext, use } from 'react';
import type { ColouredLabel } from '#domain/session/installation/cluster-label.ts';
import { literal } from '#text/literal.ts';

export const ClusterLabelContext = createContext<ColouredLabel | null>(null);

/** The label of the current cluster in its colour, or nothing if it has none. */
export function ClusterLabel() {
  const label = use(ClusterLabelContext);
  if (label === null) return null;
  return (
    <span
      data-testid="cluster-label"
      className="type-small inline-block max-w-full shrink-0 truncate rounded-control px-1.5 py-0.5 align-middle font-medium"
      style={{ color: `var(--label-${label.colour})`, background: `var(--label-${label.colour}-tint)` }}
    >
      {literal(label.text)}
    </span>
  );
}

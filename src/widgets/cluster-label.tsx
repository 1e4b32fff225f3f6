import { createContext, use } from 'react';
import type { ColouredLabel } from '#domain/session/installation/cluster-label.ts';
import { literal } from '#text/literal.ts';

export const ClusterLabelContext = createContext<ColouredLabel | null>(null);

/** The label of the current cluster in its colour, or nothing if it has none. */
export function ClusterLabel() {
  const label = use(ClusterLabelContext);
  return label && <LabelChip label={label} />;
}

export function LabelChip({ label }: { readonly label: ColouredLabel }) {
  return (
    <span
      data-testid="cluster-label"
      title={literal(label.text)}
      className="type-small inline-block max-w-24 shrink-0 truncate rounded-control px-1.5 py-0.5 align-middle font-medium"
      style={{ color: `var(--label-${label.colour})`, background: `var(--label-${label.colour}-tint)` }}
    >
      {literal(label.text)}
    </span>
  );
}

/** A band in the label's colour along the top of the window. */
export function ClusterBand() {
  const label = use(ClusterLabelContext);
  return (
    label && (
      <div className="fixed inset-x-0 top-0 z-20 h-0.75" style={{ background: `var(--label-${label.colour})` }} />
    )
  );
}

import type { Summary } from '#domain/cluster/model/summary.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeFaultTolerance } from './fault-tolerance-text.ts';

interface FaultToleranceLineProps {
  readonly summary: Summary;
  /** Whether the connection is live. Without it nothing is known. */
  readonly known: boolean;
}

/** Shows the cluster's fault tolerance: how many servers can fail, and whether any one zone can. */
export function FaultToleranceLine({ summary, known }: FaultToleranceLineProps) {
  const { t } = useTranslation();
  const texts = known ? describeFaultTolerance(t, summary) : [];
  if (texts.length === 0) return null;
  return (
    <ul data-testid="resilience" data-survives={summary.resilience.survives} className="flex min-w-0 flex-wrap gap-1.5">
      {texts.map((statement) => (
        // Looks like a chip, but wraps: server names can be long.
        <li
          key={statement}
          className="type-small min-w-0 rounded-control border border-line px-2 py-0.75 break-words text-text-2"
        >
          {statement}
        </li>
      ))}
    </ul>
  );
}

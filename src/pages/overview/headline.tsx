import { useState } from 'react';
import type { ClusterRow } from '../../contract/features/cluster';
import { localMs } from '../../domain/base/time';
import { useStaleness } from '../../state/engine/use-engine-state';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { Mark } from '../../ui/mark';
import { useTranslation } from '../../ui/translate';
import { useNow } from '../../ui/use-now';
import { MoreAccessLink, useCoverage } from '../../widgets/coverage';
import { overviewHeadline, type OverviewHeadline } from '../../widgets/overview-headline';

function useHeadline(cluster: ClusterRow): OverviewHeadline {
  const { t } = useTranslation();
  const now = localMs(useNow());
  const stale = useStaleness() ?? (cluster.link === 'live' ? null : 'link');
  return overviewHeadline(t, { ...cluster, stale, now });
}

/** The cluster's state in one word. */
export function Verdict({ cluster }: { readonly cluster: ClusterRow }) {
  const { verdict, mark } = useHeadline(cluster);
  return (
    <span
      data-testid="overview-sentence"
      data-state={mark}
      data-streams={cluster.summary.streams}
      data-unreachable={cluster.summary.unreachable}
      data-as-of={cluster.now}
      className="type-verdict flex items-center gap-2"
    >
      <Mark tone={mark} size={20} />
      {verdict}
    </span>
  );
}

/** Why that is the verdict, in one sentence. The other reasons, and what the next failure would cost, are folded. */
export function Reasons({ cluster }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const [isOpen, setOpen] = useState(false);
  const coverage = useCoverage();
  const { reason, rest } = useHeadline(cluster);
  return (
    <span data-testid="overview-reasons" className="block pl-7 text-pretty @3xl:max-w-[calc(100cqw-16rem)]">
      <span className="text-text">{reason}</span>{' '}
      {rest !== '' && (
        <button type="button" aria-expanded={isOpen} className="text-accent underline" onClick={() => setOpen(!isOpen)}>
          {t('overview:details')}
        </button>
      )}{' '}
      <span hidden={!isOpen}>
        {rest}{' '}
        {rest !== '' && cluster.link === 'live' && (
          <a href={paths.whatIf(key)} className="whitespace-nowrap text-accent underline">
            {t('what-if:link')}
          </a>
        )}
      </span>
      {coverage !== null && (
        <span data-testid="coverage" className="type-small block wrap-anywhere">
          {coverage} <MoreAccessLink />
        </span>
      )}
    </span>
  );
}

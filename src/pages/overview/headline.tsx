import { useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { localMs } from '#domain/base/time.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { CoverageNote } from '#widgets/coverage.tsx';
import { overviewHeadline, type OverviewHeadline } from '#text/overview-headline.ts';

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
      <Coverage cluster={cluster} />
    </span>
  );
}

/** What the verdict covers, if that is less than a system user sees. */
function Coverage({ cluster: { tenant } }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const level = useLevel();
  const href = useMoreAccessHref();
  const nameOf = useAccountNames();
  if (level === 'system' || href === null) return null;
  return <CoverageNote text={t(`model:coverage.${level}`, { account: literal(nameOf(tenant ?? '')) })} href={href} />;
}

import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { shortestPeriods, type PollPeriods } from '#domain/replies/observation.ts';
import { formatDuration } from '#text/format.ts';
import { Chip } from '#ui/chip.tsx';
import { Notice } from '#ui/notice.tsx';
import { Tooltip } from '#ui/tooltip.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Says how old a list may be, once the poll budget has made that longer than in a small cluster. */
export function PeriodChip({
  cluster,
  of,
}: {
  readonly cluster: Pick<ClusterModel, 'link' | 'periods'> | null;
  readonly of: Exclude<keyof PollPeriods, 'isPaused'>;
}) {
  const { t } = useTranslation();
  if (cluster?.link !== 'live' || cluster.periods.isPaused) return null;
  if (cluster.periods[of] <= 2 * shortestPeriods[of]) return null;
  return (
    <Tooltip text={t('model:period.why')}>
      <span data-testid="poll-period" data-period={cluster.periods[of]} className="inline-flex">
        <Chip tone="unknown" className="normal-case">
          {t('model:period.chip', { period: formatDuration(cluster.periods[of]) })}
        </Chip>
      </span>
    </Tooltip>
  );
}

/** Says that consumers are left out of the polls, if any are. */
export function OmittedConsumers({ cluster }: { readonly cluster: Pick<ClusterModel, 'summary'> | null }) {
  const { t } = useTranslation();
  const consumers = cluster?.summary.omittedConsumers;
  if (consumers === undefined) return null;
  return (
    <Notice tone="unknown" title={t('model:omitted.title', { consumers })}>
      {t('model:omitted.why')}
    </Notice>
  );
}

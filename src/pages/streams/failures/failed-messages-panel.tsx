import { accountInKey } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { totalOf } from '#domain/failures/listing.ts';
import { useAdvisoryCoverage } from '#state/cluster/use-activity.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FailureCoverage } from './failure-coverage.tsx';
import { FailureList } from './failure-list.tsx';
import { useLosesFailures, KeepingNotes } from './keeping-notes.tsx';
import { useFailureView } from './use-failure-view.ts';
/** The failed messages of one consumer. Without any, it shows only if failures would go unnoticed or be removed. */
export function FailedMessagesPanel({ consumer }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { key, stream, config } = consumer;
  const view = useFailureView({ account: accountInKey(stream), consumer: key });
  const coverage = useAdvisoryCoverage().filter(({ account }) => account === accountInKey(stream));
  const isAtRisk = useLosesFailures(stream) && config?.maxDeliver != null && config.maxDeliver !== 'unlimited';
  const { listing } = view;
  const hasRows = listing !== null && (view.isNarrowed || view.isLoading || totalOf(listing.states) > 0);
  const isCovered = coverage.every(({ state }) => state === 'received');
  if (!hasRows && isCovered && !isAtRisk && !listing?.kept.length) return null;
  return (
    <Panel
      title={t('failures:title')}
      padding="none"
      right={
        <a href={paths.failed(cluster)} className="py-0.5 text-accent hover:underline">
          {t('failures:ofAll')}
        </a>
      }
    >
      {hasRows && <FailureList view={view} listing={listing} isCovered={isCovered} isWhole={false} />}
      <div className="flex flex-col gap-2 border-line px-3 py-2 not-first:border-t">
        {listing !== null && <KeepingNotes listing={listing} also={isAtRisk ? stream : null} />}
        <FailureCoverage coverage={coverage} listing={listing} />
      </div>
    </Panel>
  );
}

import { clsx } from 'clsx';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useTrendCharts } from '#state/cluster/use-trend-charts.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { Deferred } from '#ui/deferred.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { replicaAttributes } from '#widgets/data-attributes.ts';
import { QuorumText } from '#widgets/quorum.tsx';
import { ContactIndicator, StreamDataIndicator } from '#widgets/replica-status.tsx';
import { TrendPanel } from '#widgets/trends/trend-chart.tsx';
import { BalancePanel } from './balance-panel.tsx';
import { ConsumersSummary } from './consumers-summary.tsx';
import { FailoverPanel } from './handover-notices.tsx';
import { LastVerified } from './last-verified.tsx';
import { MirrorsAndSourcesPanel } from './mirrors-sources-panel.tsx';
import { replicaHref, ReplicaName } from './replica-cells.tsx';
import { StreamStats } from './stream-stats.tsx';

/** The Overview tab: a stream's state and history, and its replicas and consumers in brief. */
export function StreamOverview({ stream }: { readonly stream: StreamModel }) {
  const { UnfinishedRestores } = useFlows();
  return (
    <>
      {UnfinishedRestores !== undefined && <UnfinishedRestores stream={stream.key} />}
      <StreamStats stream={stream} />
      {stream.config?.mirrorOf != null && <FailoverPanel stream={stream} />}
      <Deferred>
        <History stream={stream} />
        <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-2">
          <ReplicasSummary stream={stream} />
          <ConsumersSummary stream={stream} />
        </div>
        <BalancePanel stream={stream.key} />
        <MirrorsAndSourcesPanel stream={stream} />
      </Deferred>
    </>
  );
}

function History({ stream: { key, accountName, name } }: { readonly stream: StreamModel }) {
  return <TrendPanel {...useTrendCharts({ kind: 'stream', stream: key })} path={`${accountName}/${name}`} />;
}

function ReplicasSummary({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  return (
    <Panel title={t('streams:replicas')} right={<QuorumText quorum={stream.group.quorum} />} padding="none">
      {stream.replicas.length === 0 ? (
        <EmptyState title={t('streams:lead.named')} />
      ) : (
        <ul>
          {stream.replicas.map((replica) => (
            <li
              key={replica.server ?? replica.peer}
              data-testid="copy-row"
              {...replicaAttributes(replica)}
              className={clsx(
                'grid min-h-8 items-center gap-x-3 border-line px-3 py-1 not-first:border-t @md:grid-cols-[1fr_1fr_1fr]',
                '*:min-w-0 [&_.truncate]:whitespace-normal',
                replica.presence.kind !== 'answering' && 'hatched',
              )}
            >
              <a href={replicaHref(cluster, replica)} className="flex min-h-6 hover:underline">
                <ReplicaName replica={replica} since={null} />
              </a>
              <StreamDataIndicator replica={replica} />
              <ContactIndicator status={replica.contact} presence={replica.presence} />
            </li>
          ))}
        </ul>
      )}
      <LastVerified stream={stream} isBrief />
    </Panel>
  );
}

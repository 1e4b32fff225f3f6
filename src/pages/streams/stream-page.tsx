import { streamPlace, type StreamKey } from '../../domain/base/ids';
import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import { conditionOf } from '../../domain/cluster/model/health';
import { useFlows } from '../../state/flows';
import { paths, streamHrefs } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { useMay } from '../../state/use-person';
import { useStream } from '../../state/use-rows';
import { useTrendCharts } from '../../state/use-trend-charts';
import { ButtonLink } from '../../ui/button';
import { Deferred } from '../../ui/deferred';
import { EmptyState } from '../../ui/empty-state';
import { Mark } from '../../ui/mark';
import { Page } from '../../ui/page';
import { Panel } from '../../ui/panel';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { ActivityLink } from '../../widgets/activity/activity-link';
import { Age } from '../../widgets/age';
import { leaderOf, streamAttributes } from '../../widgets/data-attributes';
import { unknownText } from '../../widgets/format';
import { literal } from '../../widgets/literal';
import { Name } from '../../widgets/name';
import { QuorumText } from '../../widgets/quorum';
import { StreamTabs } from '../../widgets/stream-tabs';
import { TrendPanel } from '../../widgets/trends/trend-chart';
import { ConfigPanel } from './config-panel';
import { ConsumersPanel } from './consumers-panel';
import { DeletionNote } from './deletion-note';
import { LagHistoryPanel } from './lag-history-panel';
import { MirrorsAndSourcesPanel } from './mirrors-sources-panel';
import { RaftLogPanel } from './raft-log-panel';
import { ReplicasTable } from './replicas-table';
import { StreamStats } from './stream-stats';
import { streamSummaryKey } from './stream-summary-key';

/** Shows one stream: its state, its replicas and their lag, its configuration and its consumers. */
export function StreamPage({ stream: key }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const stream = useStream(key);
  const { name } = streamPlace(key);
  if (stream === undefined) {
    return (
      <Page title={<Name text={name} />}>
        <Skeleton label={t('model:loading')} lines={8} />
      </Page>
    );
  }
  if (stream === null) {
    return (
      <Page title={<Name text={name} />}>
        <EmptyState title={t('streams:unknown')} action={<a href={paths.streams(cluster)}>{t('streams:all')}</a>}>
          <DeletionNote thing={{ kind: 'stream', stream: key }}>{t('streams:unknownBody')}</DeletionNote>
        </EmptyState>
      </Page>
    );
  }
  return <Stream stream={stream} />;
}

function Stream({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const hasRaftLog = useMay('watch:raftLog');
  const cluster = useClusterKey();
  const { StreamMessages, UnfinishedRestores } = useFlows();
  return (
    <Page title={<Title stream={stream} />} lead={<Lead stream={stream} />} actions={<Actions stream={stream} />}>
      {StreamMessages !== undefined && <StreamTabs current="overview" hrefs={streamHrefs(cluster, stream)} />}
      {UnfinishedRestores !== undefined && <UnfinishedRestores stream={stream.key} />}
      <StreamStats stream={stream} />
      <Deferred>
        <History stream={stream} />
        <Panel
          title={t('streams:replicas')}
          meta={stream.group.name === null ? undefined : <Name text={stream.group.name} />}
          right={<QuorumText quorum={stream.group.quorum} />}
          padding="none"
        >
          <ReplicasTable stream={stream} />
        </Panel>
        {stream.replicas.length > 1 && (
          <>
            {hasRaftLog && <RaftLogPanel stream={stream} />}
            <LagHistoryPanel stream={stream} />
          </>
        )}
        <MirrorsAndSourcesPanel stream={stream} />
        <ConsumersPanel stream={stream} />
        <ConfigPanel stream={stream} />
      </Deferred>
    </Page>
  );
}

function History({ stream: { key, accountName, name } }: { readonly stream: StreamModel }) {
  return <TrendPanel {...useTrendCharts('stream', key)} path={`${accountName}/${name}`} />;
}

/** The stream actions that this document offers. */
function Actions({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { StreamActions, EditStream, CreateStream } = useFlows();
  const { account, domain, name } = stream;
  return (
    <>
      <ActivityLink href={paths.activityOf(cluster, { kind: 'stream', stream: stream.key })} />
      {EditStream !== undefined && (
        <ButtonLink href={paths.editStream(cluster, stream)}>{t('streams:edit')}</ButtonLink>
      )}
      {CreateStream !== undefined && (
        <ButtonLink
          href={paths.createStream(cluster, {
            account,
            domain,
            step: 'essentials',
            from: name,
            fromAccount: account,
            fromDomain: domain,
          })}
        >
          {t('streams:duplicate')}
        </ButtonLink>
      )}
      {StreamActions !== undefined && <StreamActions stream={stream} />}
    </>
  );
}

function Title({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  return (
    <span data-testid="stream-title" {...streamAttributes(stream)} className="inline-flex items-center gap-2">
      <Mark tone={stream.mark} size={14} label={t(`model:health.${conditionOf(stream)}`)} />
      <Name text={stream.name} />
    </span>
  );
}

/** A one-sentence summary of the stream. */
function Lead({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const leader = literal(leaderOf(stream));
  const replicas = stream.configuredReplicas ?? unknownText;
  return (
    <>
      <Name text={stream.accountName} className="text-text" />
      {' · '}
      <span>
        {t(`streams:lead.${streamSummaryKey(stream)}`, { leader, replicas, reason: literal(stream.offline ?? '') })}
      </span>{' '}
      {stream.asOf !== null && (
        <span className="text-text-3">
          <Age at={stream.asOf} ago />
        </span>
      )}
    </>
  );
}

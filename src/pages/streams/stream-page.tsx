import { Suspense } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { useFindingsOf } from '#state/cluster/use-incidents.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import { useFlowLack, useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths, type StreamTab } from '#text/paths.ts';
import { Deferred } from '#ui/deferred.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { leaderOf, streamAttributes } from '#widgets/data-attributes.ts';
import { TitleMark } from '#widgets/findings/title-mark.tsx';
import { describeLack } from '#widgets/lack-text.ts';
import { Name } from '#widgets/name.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { ConfigPanel } from './config-panel.tsx';
import { ConsumersPanel } from './consumers-panel.tsx';
import { DeletionNote } from './deletion-note.tsx';
import { HandoverNotice } from './handover-notices.tsx';
import { describeReduction } from './reduction-text.ts';
import { StreamOverview } from './stream-overview.tsx';
import { StreamReplicas } from './stream-replicas.tsx';
import { streamSummaryKey } from './stream-summary-key.ts';
import { StreamTabs } from './stream-tabs.tsx';

interface StreamPageProps {
  readonly stream: StreamKey;
  readonly tab: StreamTab;
}

/** Shows one stream: the same header and tabs above each of its screens. */
export function StreamPage({ stream: key, tab }: StreamPageProps) {
  const { StreamActions } = useFlows();
  const stream = useStream(key);
  const isContent = tab === 'messages' || tab === 'subjects';
  return (
    <Page
      fill={isContent}
      tabs={<StreamTabs stream={key} current={tab} />}
      title={stream ? <Title stream={stream} /> : <Name text={streamPlace(key).name} />}
      lead={isContent ? undefined : stream && <Lead stream={stream} />}
      actions={stream && StreamActions && <StreamActions key={key} stream={stream} />}
    >
      <HandoverNotice stream={key} />
      {isContent ? <Content stream={key} tab={tab} /> : <Reported stream={key} tab={tab} />}
    </Page>
  );
}

const reportedTabs = {
  overview: StreamOverview,
  consumers: (props: { readonly stream: StreamModel }) => (
    <Deferred>
      <ConsumersPanel {...props} />
    </Deferred>
  ),
  replicas: StreamReplicas,
  configuration: StreamConfiguration,
};

function StreamConfiguration({ stream }: { readonly stream: StreamModel }) {
  const { ExportStream } = useFlows();
  return <ConfigPanel stream={stream} actions={ExportStream && <ExportStream stream={stream.key} />} />;
}

/** A tab that shows what the servers report about the stream. */
function Reported({ stream: key, tab }: { readonly stream: StreamKey; readonly tab: keyof typeof reportedTabs }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const stream = useStream(key);
  const Tab = reportedTabs[tab];
  if (stream === undefined) return <Skeleton label={t('model:loading')} lines={8} />;
  if (stream !== null) return <Tab stream={stream} />;
  return (
    <EmptyState title={t('streams:unknown')} action={<a href={paths.streams(cluster)}>{t('streams:all')}</a>}>
      <DeletionNote thing={{ kind: 'stream', stream: key }}>{t('streams:unknownBody')}</DeletionNote>
    </EmptyState>
  );
}

/** The messages or subjects, if the document and the user allow it. What was loaded stays if the stream goes. */
function Content({ stream, tab }: StreamPageProps) {
  const { t } = useTranslation();
  const part = tab === 'messages' ? 'StreamMessages' : 'StreamSubjects';
  const { [part]: Part } = useFlows();
  const lack = useFlowLack(part);
  if (Part === undefined) {
    return (
      <EmptyState title={t('messages:notOffered')}>
        {lack === null ? t('messages:notOfferedBody') : describeLack(t, lack)}
      </EmptyState>
    );
  }
  return (
    <Suspense fallback={<Skeleton label={t('ui:loading')} lines={8} />}>
      <Part stream={stream} />
    </Suspense>
  );
}

function Title({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const findings = useFindingsOf({ kind: 'stream', stream: stream.key });
  return (
    <span data-testid="stream-title" {...streamAttributes(stream)} className="inline-flex items-center gap-2">
      <TitleMark tone={stream.mark} label={t(`model:health.${conditionOf(stream)}`)} findings={findings} />
      <Name text={stream.name} />
    </span>
  );
}

/** A one-sentence summary of the stream. */
function Lead({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const hasOneAccount = useHasOneAccount();
  const leader = literal(leaderOf(stream));
  const replicas = stream.configuredReplicas ?? unknownText;
  const summary = streamSummaryKey(stream, useFindingsOf({ kind: 'stream', stream: stream.key }));
  const [verification] = useVerifications([stream.key]);
  const differs =
    (summary === 'healthy' || summary === 'disagreeing') && Boolean(verification?.comparison?.faults.length);
  return (
    <>
      {!hasOneAccount && (
        <>
          <Name text={stream.accountName} className="text-text" />
          {' · '}
        </>
      )}
      <span>
        {t(`streams:lead.${differs ? 'differing' : summary}`, {
          leader,
          replicas,
          reason: literal(stream.offline ?? ''),
          cause: describeReduction(t, stream),
        })}
      </span>{' '}
      {stream.asOf !== null && (
        <span className="text-text-3">
          <Age at={stream.asOf} ago />
        </span>
      )}
    </>
  );
}

import { useMemo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useFindingsOf } from '#state/cluster/use-incidents.ts';
import { useLateMarks } from '#state/cluster/use-late-marks.ts';
import { useMutedServers } from '#state/cluster/use-muted-servers.ts';
import { useCluster, useServer } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useTrendCharts } from '#state/cluster/use-trend-charts.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useFlows } from '#state/flows.tsx';
import { useMay } from '#state/sign-in/use-person.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { formatBytesParts, formatCount, formatRateParts, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { paths, withRange } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { KeyValues, StatRow } from '#ui/key-values.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { ActivityLink } from '#widgets/activity/activity-link.tsx';
import { Age } from '#widgets/age.tsx';
import { Crown } from '#widgets/crown.tsx';
import { serverAttributes } from '#widgets/data-attributes.ts';
import { FailureImpactLink } from '#widgets/failure-impact/failure-impact-link.tsx';
import { TitleMark } from '#widgets/findings/title-mark.tsx';
import { comparableRateKind } from '#widgets/message-rate.ts';
import { Name } from '#widgets/name.tsx';
import { PresenceLabel } from '#widgets/presence.tsx';
import { Quantity } from '#widgets/quantity.tsx';
import { ServerMuteNotice } from '#widgets/server-mute.tsx';
import { StreamTable } from '#widgets/stream-table.tsx';
import { TrendPanel } from '#widgets/trends/trend-chart.tsx';
import { RawReplies } from './raw-replies.tsx';
import { ServerClients } from './server-clients.tsx';
import { HealthReasons, ServerHealthStatus } from './server-health.tsx';
import { Usage } from './usage.tsx';

/** Shows one server: its state, the streams it leads and the replicas it holds. */
export function ServerPage({ server: name }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const server = useServer(name);
  if (server === undefined) {
    return (
      <Page title={<Name text={name} />}>
        <Skeleton label={t('model:loading')} lines={6} />
      </Page>
    );
  }
  if (server === null) {
    return (
      <Page title={<Name text={name} />}>
        <EmptyState title={t('servers:unknown')} action={<a href={paths.servers(cluster)}>{t('servers:all')}</a>}>
          {t('servers:unknownBody')}
        </EmptyState>
      </Page>
    );
  }
  return <Server server={server} />;
}

function Server({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  const cluster = useClusterKey();
  const range = useChosenRange();
  const { ServerActions, CancelMute } = useFlows();
  const findings = useFindingsOf({ kind: 'server', server: server.name });
  const mute = useMutedServers().find((one) => one.server === server.name);
  const isResponding = server.presence.kind === 'answering';
  return (
    <Page
      title={
        <span className="inline-flex items-center gap-2" data-testid="server-title" {...serverAttributes(server)}>
          <TitleMark tone={server.mark} label={t(`model:mark.${server.mark}`)} findings={findings} />
          <Name text={server.name} />
          {server.metaRole === 'leader' && <Crown />}
        </span>
      }
      lead={
        <>
          <PresenceLabel presence={server.presence} />
          {server.lastSeen !== null && (
            <>
              {' · '}
              {t('servers:lastSeen', { time: formatMoment(server.lastSeen) })}
            </>
          )}
        </>
      }
      actions={
        <div className="flex flex-wrap items-center gap-2">
          <ActivityLink href={withRange(paths.activityOf(cluster, { kind: 'server', server: server.name }), range)} />
          <FailureImpactLink href={paths.whatIf(cluster, [server.name])} />
          {ServerActions !== undefined && <ServerActions server={server} />}
        </div>
      }
    >
      {mute && <ServerMuteNotice mute={mute}>{CancelMute && <CancelMute server={server.name} />}</ServerMuteNotice>}
      {!isTenant && <Workings server={server} />}
      <Holdings server={server.name} answers={isResponding} />
      {isResponding && <ServerClients server={server.name} />}
    </Page>
  );
}

/** The server's health, load and storage, which all accounts share. */
function Workings({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const isResponding = server.presence.kind === 'answering';
  const metas = useCluster()?.metas ?? [];
  const isAlone =
    server.domain !== '' && server.totals !== null && !metas.some(({ domain }) => domain === server.domain);
  const mayReadRaw = useMay('rawReply');
  const counted = comparableRateKind([server]);
  const old = isResponding ? undefined : 'hatched text-text-2';
  return (
    <>
      <HealthReasons server={server} />
      <StatRow
        items={[
          { label: t('servers:leads'), value: formatCount(server.leads) },
          { label: t('servers:copies'), value: formatCount(server.replicaCount) },
          {
            label: t('servers:cpu'),
            value: isResponding && server.load !== null ? `${formatCount(Math.round(server.load.cpu))}%` : unknownText,
          },
          {
            label: t(`servers:rate.${counted}`),
            value: (
              <Quantity reading={formatRateParts(isResponding ? (server.messageRate?.[counted] ?? null) : null, '')} />
            ),
          },
          {
            label: t('servers:connections'),
            value: formatCount(isResponding ? (server.load?.connections ?? null) : null),
          },
        ]}
      />
      <History server={server.name} />
      <div className="grid gap-x-8 gap-y-4 @4xl:grid-cols-2">
        <Panel title={t('servers:jetstream')} right={<PanelAge at={server.totalsAt} />} className={old}>
          <KeyValues items={jetstreamFacts(t, server, isAlone)} />
        </Panel>
        <Panel title={t('servers:process')} right={<PanelAge at={server.loadAt} />} className={old}>
          <KeyValues items={loadFacts(t, server)} />
        </Panel>
      </div>
      {mayReadRaw && <RawReplies server={server.name} />}
    </>
  );
}

function History({ server }: { readonly server: ServerName }) {
  return <TrendPanel {...useTrendCharts({ kind: 'server', server })} path={server} />;
}

/** Shows the age of a panel's values. */
function PanelAge({ at }: { readonly at: number | null }) {
  return at === null ? null : (
    <span className="type-small text-text-3">
      <Age at={at} ago />
    </span>
  );
}

/** `isAlone`: a leaf node whose domain has no meta group. */
function jetstreamFacts(t: Translate, { totals, metaRole, domain, health }: ServerModel, isAlone: boolean) {
  const role = isAlone ? t('servers:metaAlone', { domain: literal(domain) }) : t(`servers:metaRoles.${metaRole}`);
  return [
    { label: t('servers:health.title'), value: <ServerHealthStatus health={health} /> },
    { label: t('servers:metaRole'), value: role },
    ...(totals === null
      ? []
      : [
          {
            label: t('servers:file'),
            value: <Usage used={totals.storage} reserved={totals.reservedStorage} limit={totals.maxStorage} />,
          },
          {
            label: t('servers:inMemory'),
            value: <Usage used={totals.memory} reserved={totals.reservedMemory} limit={totals.maxMemory} />,
          },
          { label: t('servers:assets'), value: formatCount(totals.haAssets) },
          {
            label: t('servers:api'),
            value: t('servers:apiErrors', {
              total: formatCount(totals.apiTotal),
              errors: formatCount(totals.apiErrors),
            }),
          },
        ]),
  ];
}

function loadFacts(t: Translate, server: ServerModel) {
  const { load } = server;
  return [
    { label: t('servers:version'), value: <Name text={server.version ?? unknownText} className="type-mono" /> },
    { label: t('servers:cluster'), value: <Name text={server.cluster ?? unknownText} /> },
    {
      label: t('servers:tags'),
      value: <Name text={server.tags.length === 0 ? unknownText : server.tags.join(' ')} className="type-mono" />,
    },
    { label: t('servers:started'), value: server.started === null ? unknownText : formatMoment(server.started) },
    { label: t('servers:memory'), value: <Quantity reading={formatBytesParts(load?.memory ?? null)} /> },
    { label: t('servers:slow'), value: formatCount(load?.slowConsumers ?? null) },
    { label: t('servers:id'), value: <Name text={server.id ?? unknownText} className="type-mono break-all" /> },
  ];
}

/** Lists the streams with a replica on this server, those it leads first. */
function Holdings({ server, answers: isResponding }: { readonly server: ServerName; readonly answers: boolean }) {
  const { t } = useTranslation();
  const streams = useLateMarks(useStreams());
  const { led, held } = useMemo(() => split(streams.rows, server), [streams.rows, server]);
  if (!streams.loaded) return <Skeleton label={t('model:loading')} lines={6} />;
  return (
    <div className="grid gap-4">
      <Holding
        title={t('servers:leading')}
        count={isResponding ? formatCount(led.length) : unknownText}
        rows={led}
        none={t(isResponding ? 'servers:leadsNone' : 'servers:leadsUnknown')}
      />
      <Holding
        title={t('servers:holding')}
        count={formatCount(held.length)}
        rows={held}
        none={t('servers:holdsNone')}
      />
    </div>
  );
}

interface HoldingProps {
  readonly title: string;
  readonly count: string;
  readonly rows: readonly StreamModel[];
  readonly none: string;
}

function Holding({ title, count, rows, none }: HoldingProps) {
  const cluster = useClusterKey();
  const trends = useRowTrends('stream');
  const { t } = useTranslation();
  const { isReading } = useStreams();
  return (
    <Panel title={title} meta={count} padding="none">
      {rows.length === 0 ? (
        <EmptyState title={isReading ? t('model:reading.none') : none} />
      ) : (
        <StreamTable streams={rows} trends={trends} hrefOf={(stream) => paths.stream(cluster, stream)} empty={null} />
      )}
    </Panel>
  );
}

function split(streams: readonly StreamModel[], server: ServerName) {
  const here = streams.filter((stream) => stream.replicas.some((replica) => replica.server === server));
  const leads = ({ group: { leadership } }: StreamModel) => leadership.kind === 'led' && leadership.by === server;
  return { led: here.filter(leads), held: here.filter((stream) => !leads(stream)) };
}

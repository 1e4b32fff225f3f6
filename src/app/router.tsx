import {
  createHashHistory,
  createRootRoute,
  createRoute,
  createRouter,
  Navigate,
  useParams,
  useSearch,
  type RouterHistory,
} from '@tanstack/react-router';
import { useEffect, type ReactNode } from 'react';
import { bucketStream, type BucketKind } from '../domain/base/bucket-names';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
  streamPlace,
  type StreamKey,
} from '../domain/base/ids';
import { useCluster } from '../state/cluster/use-rows';
import { useDocumentFlows, useFlows, useFlowLack, type Flows } from '../state/flows';
import { useTenant } from '../state/sign-in/use-tenant';
import { useOffersStreaming } from '../state/stored/streaming-systems';
import { paths, streamTabs, type StreamTab } from '../text/paths';
import { EmptyState } from '../ui/empty-state';
import { useTranslation } from '../ui/translate';
import { describeLack } from '../widgets/lack-text';
import { aboutCluster } from './about-cluster';
import {
  AccessPage,
  AccountPage,
  AccountsPage,
  ActivityPage,
  BucketsPage,
  ClientsPage,
  ConsumerPage,
  ConsumersPage,
  ExpectedPage,
  FailureImpactPage,
  LagPage,
  MetaPage,
  OverviewPage,
  PlacementPage,
  ServerPage,
  ServersPage,
  StreamingPage,
  StreamPage,
  StreamsPage,
  TopologyPage,
  WithTranslations,
} from './screens';
import { ClusterNames } from './shell/cluster-names';
import { WithGuide } from './shell/with-guide';

/**
 * All three documents share these routes. Search parameters stay plain strings so that URLs can be written by hand;
 * each screen validates its own.
 */
export function makeRouter(Root: () => ReactNode, history: RouterHistory = createHashHistory()) {
  const rootRoute = createRootRoute({
    component: () => (
      <ClusterNames>
        <Root />
      </ClusterNames>
    ),
    notFoundComponent: NotFound,
  });
  const at = (path: string, Screen: () => ReactNode) =>
    createRoute({
      getParentRoute: () => rootRoute,
      path,
      component: () => (
        <WithGuide>
          <Screen />
        </WithGuide>
      ),
    });
  const routeTree = rootRoute.addChildren([
    at('/', Home),
    at('/connect', Home),
    at('/c/$cluster', Home),
    at('/c/$cluster/overview', () => <OverviewPage />),
    at('/c/$cluster/meta', aboutCluster(MetaPage)),
    at('/c/$cluster/servers', () => <ServersPage />),
    at('/c/$cluster/servers/$server', Server),
    at(
      '/c/$cluster/servers/$server/maintenance',
      aboutCluster(() => <Maintenance />),
    ),
    at(
      '/c/$cluster/servers/$server/take-out',
      aboutCluster(() => <Maintenance mode="remove" />),
    ),
    at(
      '/c/$cluster/rolling-restart',
      aboutCluster(() => <Maintenance />),
    ),
    at('/c/$cluster/placement', () => <PlacementPage />),
    at('/c/$cluster/clients', () => <ClientsPage />),
    at('/c/$cluster/accounts', Accounts),
    at('/c/$cluster/accounts/$account', Account),
    at('/c/$cluster/access', aboutCluster(AccessPage)),
    at('/c/$cluster/activity', () => <ActivityPage />),
    at('/c/$cluster/walls', aboutCluster(Walls)),
    at('/c/$cluster/streaming', aboutCluster(Streaming)),
    at('/c/$cluster/topology', aboutCluster(TopologyPage)),
    at('/c/$cluster/what-if', () => <FailureImpactPage />),
    at('/c/$cluster/lag', () => <LagPage />),
    at('/c/$cluster/consumers', () => <ConsumersPage />),
    at('/c/$cluster/expected', aboutCluster(ExpectedPage)),
    at('/c/$cluster/streams', () => <StreamsPage />),
    at('/c/$cluster/streams/$account/$stream', StreamOverview),
    ...streamTabs.slice(1).map((tab) => at(`/c/$cluster/streams/$account/$stream/${tab}`, () => <Stream tab={tab} />)),
    at('/c/$cluster/streams/$account/$stream/consumers/$consumer', Consumer),
    at('/c/$cluster/streams/$account/$stream/publish', Publish),
    at('/c/$cluster/kv', () => <BucketsPage kind="keyValue" />),
    at('/c/$cluster/kv/$account/$bucket', KeyValue),
    at('/c/$cluster/objects', () => <BucketsPage kind="objects" />),
    at('/c/$cluster/objects/$account/$bucket', Objects),
    at('/c/$cluster/streams/$account/$stream/consumers/$consumer/fetch', Fetch),
    at('/c/$cluster/restore', RestoreStream),
    at('/c/$cluster/create/stream', CreateStream),
    at('/c/$cluster/create/kv', () => <CreateBucket kind="keyValue" />),
    at('/c/$cluster/create/objects', () => <CreateBucket kind="objects" />),
    at('/c/$cluster/streams/$account/$stream/edit', EditStream),
    at('/c/$cluster/streams/$account/$stream/create/consumer', CreateConsumer),
    at('/c/$cluster/streams/$account/$stream/consumers/$consumer/edit', EditConsumer),
  ]);
  return createRouter({
    routeTree,
    history,
    parseSearch: (text) => Object.fromEntries(new URLSearchParams(text)),
    stringifySearch: searchText,
  });
}

/** Omits empty and non-string values from the query string. */
function searchText(search: Readonly<Record<string, unknown>>): string {
  const values = Object.entries(search).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string' && entry[1] !== '',
  );
  const text = new URLSearchParams(values).toString();
  return text === '' ? '' : `?${text}`;
}

/** Default route: redirects to the overview of the connected cluster. */
function Home() {
  const key = useCluster()?.key;
  useEffect(() => {
    if (key !== undefined) location.replace(paths.overview(key));
  }, [key]);
  return null;
}

/** A tenant has one account, and so no list. */
function Accounts() {
  const tenant = useTenant();
  return tenant === null ? <AccountsPage /> : <AccountPage account={tenant} />;
}

function Account() {
  const { account = '' }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  return <AccountPage account={accountId(account)} />;
}

function Server() {
  const params: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  return <ServerPage server={serverName(params['server'] ?? '')} />;
}

/** Not available in read-only documents. */
function Maintenance({ mode = 'restart' }: { readonly mode?: 'restart' | 'remove' }) {
  const { server }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const { MaintenanceScreen } = useFlows();
  return MaintenanceScreen === undefined ? (
    <NoFlow name="MaintenanceScreen" />
  ) : (
    <WithTranslations>
      <MaintenanceScreen key={server} server={server === undefined ? null : serverName(server)} defaultMode={mode} />
    </WithTranslations>
  );
}

function Walls() {
  const { WallsScreen } = useDocumentFlows();
  return WallsScreen === undefined ? <NotFound /> : <WallsScreen />;
}

function Streaming() {
  return useOffersStreaming() ? <StreamingPage noMove={<NoFlow name="StreamingMove" />} /> : <NotFound />;
}

function Stream({ tab }: { readonly tab: StreamTab }) {
  return <StreamPage stream={useStreamKey()} tab={tab} />;
}

/** `log` and `lag` are released parameters of this address, for panels that are on the Replicas tab. */
function StreamOverview() {
  const search: Readonly<Record<string, unknown>> = useSearch({ strict: false });
  if (!('log' in search || 'lag' in search)) return <Stream tab="overview" />;
  return <Navigate to="/c/$cluster/streams/$account/$stream/replicas" params search replace />;
}

function Consumer() {
  const stream = useStreamKey();
  const { consumer = '' }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const key = consumerKey(stream, consumerName(consumer));
  // The key resets the page state for each consumer.
  return <ConsumerPage key={key} consumer={key} />;
}

/** Screens that make changes render only in documents that bundle their code. */
function Publish() {
  const stream = useStreamKey();
  const { StreamPublish } = useFlows();
  return StreamPublish === undefined ? (
    <NoFlow name="StreamPublish" />
  ) : (
    withTranslations(<StreamPublish stream={stream} />)
  );
}

function KeyValue() {
  const stream = useBucketKey('keyValue');
  const { KeyValueBucket } = useFlows();
  return KeyValueBucket === undefined ? (
    <NoFlow name="KeyValueBucket" />
  ) : (
    withTranslations(<KeyValueBucket key={stream} stream={stream} />)
  );
}

function Objects() {
  const stream = useBucketKey('objects');
  const { ObjectStore } = useFlows();
  return ObjectStore === undefined ? (
    <NoFlow name="ObjectStore" />
  ) : (
    withTranslations(<ObjectStore key={stream} stream={stream} />)
  );
}

/** Returns the backing stream of the bucket in the URL. */
function useBucketKey(kind: BucketKind): StreamKey {
  const { bucket = '' }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const { domain, account } = streamPlace(useStreamKey());
  return streamKey(domain, account, bucketStream(kind, bucket));
}

function Fetch() {
  const stream = useStreamKey();
  const { consumer = '' }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const { ConsumerFetchScreen } = useFlows();
  if (ConsumerFetchScreen === undefined) return <NoFlow name="ConsumerFetchScreen" />;
  return withTranslations(<ConsumerFetchScreen consumer={consumerKey(stream, consumerName(consumer))} />);
}

/** Screens provided by flows do not load the screen translations themselves. */
function withTranslations(screen: ReactNode) {
  return <WithTranslations>{screen}</WithTranslations>;
}

/** Returns the stream in the URL. */
function useStreamKey(): StreamKey {
  const params: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const search: Readonly<Record<string, unknown>> = useSearch({ strict: false });
  const domain = typeof search['domain'] === 'string' ? search['domain'] : '';
  return streamKey(domainName(domain), accountId(params['account'] ?? ''), streamName(params['stream'] ?? ''));
}

function CreateStream() {
  const { CreateStream: Flow } = useFlows();
  return Flow === undefined ? <NoFlow name="CreateStream" /> : <Flow />;
}

function RestoreStream() {
  const { RestoreStream: Flow } = useFlows();
  return Flow === undefined ? <NoFlow name="RestoreStream" /> : <Flow />;
}

function CreateBucket({ kind }: { readonly kind: BucketKind }) {
  const { CreateBucket: Flow } = useFlows();
  return Flow === undefined ? <NoFlow name="CreateBucket" /> : <Flow kind={kind} />;
}

function EditStream() {
  const { EditStream: Flow } = useFlows();
  const stream = useStreamKey();
  return Flow === undefined ? <NoFlow name="EditStream" /> : <Flow stream={stream} />;
}

function CreateConsumer() {
  const { CreateConsumer: Flow } = useFlows();
  const stream = useStreamKey();
  return Flow === undefined ? <NoFlow name="CreateConsumer" /> : <Flow stream={stream} />;
}

function EditConsumer() {
  const { EditConsumer: Flow } = useFlows();
  const params: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const consumer = consumerKey(useStreamKey(), consumerName(params['consumer'] ?? ''));
  return Flow === undefined ? <NoFlow name="EditConsumer" /> : <Flow consumer={consumer} />;
}

/** Says why the flow of a route is not offered. */
function NoFlow({ name }: { readonly name: keyof Flows }) {
  const { t } = useTranslation();
  const lack = useFlowLack(name);
  const isReadOnly = lack === null || lack.kind === 'role' || lack.kind === 'stranger';
  return (
    <EmptyState
      title={t(isReadOnly ? 'shell:noFlow.title' : 'rights:title')}
      action={<a href="#/">{t('shell:notFound.action')}</a>}
    >
      {lack === null ? t('shell:noFlow.body') : describeLack(t, lack)}
    </EmptyState>
  );
}

function NotFound() {
  const { t } = useTranslation();
  return (
    <EmptyState title={t('shell:notFound.title')} action={<a href="#/">{t('shell:notFound.action')}</a>}>
      {t('shell:notFound.body')}
    </EmptyState>
  );
}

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
import { createElement, useEffect, type ComponentProps, type ComponentType, type ReactNode } from 'react';
import { bucketStream } from '#domain/base/bucket-names.ts';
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
} from '#domain/base/ids.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { trust } from '#state/engine/trust.ts';
import { useDocumentFlows, useFlows, useFlowLack, type Flows } from '#state/flows.tsx';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { useOffersStreaming } from '#state/stored/streaming-systems.ts';
import { paths, streamTabs } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeLack } from '#widgets/lack-text.ts';
import { ManualLink } from '#widgets/manual-link.tsx';
import { aboutCluster } from './about-cluster.tsx';
import * as pages from './screens.tsx';
import { ClusterNames } from './shell/cluster-names.tsx';
import { InItsDomain } from './shell/in-its-domain.tsx';
import { WithGuide } from './shell/with-guide.tsx';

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
  const at = (path: string, Screen: (place: RoutePlace) => ReactNode) =>
    createRoute({
      getParentRoute: () => rootRoute,
      path,
      component: function Route() {
        const place = usePlace();
        const screen = <Screen {...place} />;
        const named = streamNamedBy(path, place);
        const lacksDomain = named !== null && streamPlace(named).domain === '';
        return <WithGuide>{lacksDomain ? <InItsDomain stream={named}>{screen}</InItsDomain> : screen}</WithGuide>;
      },
    });
  const ofStream = '/c/$cluster/streams/$account/$stream';
  const routeTree = rootRoute.addChildren([
    at('/', Home),
    at('/connect', Home),
    at('/c/$cluster', Home),
    at('/c/$cluster/overview', () => <pages.OverviewPage />),
    at('/c/$cluster/meta', aboutCluster(pages.MetaPage)),
    at('/c/$cluster/servers', () => <pages.ServersPage />),
    at('/c/$cluster/servers/$server', ({ server }) => <pages.ServerPage server={server} />),
    at('/c/$cluster/servers/$server/maintenance', maintenance('restart')),
    at('/c/$cluster/servers/$server/replace', maintenance('remove')),
    at('/c/$cluster/servers/$server/take-out', maintenance('remove')),
    at('/c/$cluster/rolling-restart', maintenance('restart')),
    at('/c/$cluster/placement', () => <pages.PlacementPage />),
    at('/c/$cluster/clients', () => <pages.ClientsPage />),
    at('/c/$cluster/accounts', Accounts),
    at('/c/$cluster/accounts/$account', ({ account }) => <pages.AccountPage account={account} />),
    at('/c/$cluster/access', aboutCluster(pages.AccessPage, { isForAccount: true })),
    at('/c/$cluster/activity', () => <pages.ActivityPage />),
    at('/c/$cluster/report', () => <pages.ReportPage />),
    at('/c/$cluster/walls', aboutCluster(Walls)),
    at('/c/$cluster/streaming', aboutCluster(Streaming)),
    at('/c/$cluster/topology', aboutCluster(pages.TopologyPage)),
    at('/c/$cluster/what-if', () => <pages.FailureImpactPage />),
    at('/c/$cluster/lag', () => <pages.LagPage />),
    at('/c/$cluster/consumers', () => <pages.ConsumersPage />),
    at('/c/$cluster/failed', () => <pages.FailuresPage />),
    at('/c/$cluster/expected', aboutCluster(pages.ExpectedPage, { isForAccount: true })),
    at('/c/$cluster/streams', () => <pages.StreamsPage />),
    at('/c/$cluster/search', () => flow('MessageSearch', {})),
    at('/c/$cluster/subject', () => flow('LiveSubjects', {})),
    at(ofStream, StreamOverview),
    ...streamTabs
      .slice(1)
      .map((tab) => at(`${ofStream}/${tab}`, ({ stream }) => <pages.StreamPage stream={stream} tab={tab} />)),
    at(`${ofStream}/publish`, ({ stream }) => flow('StreamPublish', { stream })),
    at(`${ofStream}/edit`, ({ stream }) => flow('EditStream', { stream })),
    at(`${ofStream}/create/consumer`, ({ stream }) => flow('CreateConsumer', { stream })),
    // The key resets the page state for each consumer.
    at(`${ofStream}/consumers/$consumer`, ({ consumer }) => <pages.ConsumerPage key={consumer} consumer={consumer} />),
    at(`${ofStream}/consumers/$consumer/fetch`, ({ consumer }) => flow('ConsumerFetchScreen', { consumer })),
    at(`${ofStream}/consumers/$consumer/edit`, ({ consumer }) => flow('EditConsumer', { consumer })),
    at('/c/$cluster/kv', () => <pages.BucketsPage kind="keyValue" />),
    at('/c/$cluster/kv/$account/$bucket', ({ keyValue }) => flow('KeyValueBucket', { stream: keyValue }, keyValue)),
    at('/c/$cluster/objects', () => <pages.BucketsPage kind="objects" />),
    at('/c/$cluster/objects/$account/$bucket', ({ objects }) => flow('ObjectStore', { stream: objects }, objects)),
    at('/c/$cluster/restore', () => flow('RestoreStream', {})),
    at('/c/$cluster/create/stream', () => flow('CreateStream', {})),
    at('/c/$cluster/create/kv', () => flow('CreateBucket', { kind: 'keyValue' })),
    at('/c/$cluster/create/objects', () => flow('CreateBucket', { kind: 'objects' })),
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
  return tenant === null ? <pages.AccountsPage /> : <pages.AccountPage account={tenant} />;
}

function maintenance(defaultMode: 'restart' | 'remove') {
  return aboutCluster(function Maintenance() {
    const { server } = usePlace();
    return flow('MaintenanceScreen', { server: server === '' ? null : server, defaultMode }, server);
  });
}

function Walls() {
  const { WallsScreen } = useDocumentFlows();
  return WallsScreen === undefined ? <NotFound /> : <WallsScreen />;
}

function Streaming() {
  return useOffersStreaming() ? <pages.StreamingPage noMove={<NoFlow name="StreamingMove" />} /> : <NotFound />;
}

/** `log` and `lag` are released parameters of this address, for panels that are on the Replicas tab. */
function StreamOverview({ stream }: RoutePlace) {
  const search: Readonly<Record<string, unknown>> = useSearch({ strict: false });
  if (!('log' in search || 'lag' in search)) return <pages.StreamPage stream={stream} tab="overview" />;
  return <Navigate to="/c/$cluster/streams/$account/$stream/replicas" params search replace />;
}

type RoutePlace = ReturnType<typeof usePlace>;

/** What the URL names. `keyValue` and `objects` are the backing stream of a bucket. */
function usePlace() {
  const params: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const domain = useSearch({ strict: false, select: (search: Readonly<Record<string, string>>) => search['domain'] });
  const { account = '', server = '', stream = '', consumer = '', bucket = '' } = params;
  const keyOf = (name: string) => streamKey(domainName(domain ?? ''), accountId(account), streamName(name));
  return {
    account: accountId(account),
    server: serverName(server),
    stream: keyOf(stream),
    consumer: consumerKey(keyOf(stream), consumerName(consumer)),
    keyValue: keyOf(bucketStream('keyValue', bucket)),
    objects: keyOf(bucketStream('objects', bucket)),
  };
}

function streamNamedBy(path: string, { stream, keyValue, objects }: RoutePlace): StreamKey | null {
  if (path.includes('$stream')) return stream;
  if (!path.includes('$bucket')) return null;
  return path.includes('/kv/') ? keyValue : objects;
}

/** Screens that make changes render only in documents that bundle their code. */
function flow<Name extends keyof Flows>(name: Name, props: ComponentProps<Required<Flows>[Name]>, key?: string) {
  return <FlowScreen key={key} name={name} props={props} />;
}

function FlowScreen({ name, props }: { readonly name: keyof Flows; readonly props: object }) {
  const Flow = trust<ComponentType | undefined>(useFlows()[name]);
  return Flow === undefined ? <NoFlow name={name} /> : createElement(Flow, props);
}

/** Says why the flow of a route is not offered. */
function NoFlow({ name }: { readonly name: keyof Flows }) {
  const { t } = useTranslation();
  const lack = useFlowLack(name);
  const isReadOnly = lack === null || lack.kind === 'role' || lack.kind === 'stranger';
  return (
    <EmptyState
      title={t(isReadOnly ? 'shell:noFlow.title' : 'rights:title')}
      action={
        <span className="flex gap-4">
          <a href="#/">{t('shell:notFound.action')}</a>
          <ManualLink section={isReadOnly ? 'roles' : 'access'} />
        </span>
      }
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

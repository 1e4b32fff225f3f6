import { useLocation } from '@tanstack/react-router';
import { accountId, consumerName, domainName, serverName, streamName } from '#domain/base/ids.ts';
import { paths } from '#text/paths.ts';
import type { NameKind } from '#ui/names/name-scope.tsx';
import { navItems, type Screen } from './nav.ts';

/** The parts of the current route that the shell needs. */
export interface RouteInfo {
  readonly cluster: string | null;
  readonly screen: Screen | null;
  /** Path segments below the screen: a server, or an account and a bucket, or a stream and a consumer. */
  readonly rest: readonly string[];
  /** The sub-screen, if any. */
  readonly part: SubScreen | null;
}

const bucketScreens = ['kv', 'objects'] as const;
const streamParts = [
  'consumers',
  'messages',
  'subjects',
  'replicas',
  'configuration',
  'publish',
  'edit',
  'create',
] as const;
const consumerParts = ['fetch', 'edit'] as const;

type SubScreen =
  | 'maintenance'
  | 'replace'
  | 'rolling-restart'
  | 'restore'
  | 'search'
  | 'subject'
  | 'access'
  | (typeof streamParts)[number]
  | (typeof consumerParts)[number];

export type ScreenName = Screen | SubScreen;

/** Parses a path such as `/c/C1/streams/APP/ORDERS`. Segments that cannot be decoded are kept as they are. */
export function parseRoute(pathname: string): RouteInfo {
  const [mark, cluster = null, screen = '', ...rest] = pathname.split('/').slice(1).map(decoded);
  if (mark !== 'c') return { cluster: null, screen: null, rest: [], part: null };
  const known = navItems.find((item) => item.screen === screen)?.screen ?? null;
  const [first, second = '', sub, name, deeper] = rest;
  switch (screen) {
    case 'create':
      // The new asset does not exist yet, so the screen goes under the list that will contain it.
      return { cluster, screen: oneOf(bucketScreens, first) ?? 'streams', rest: [], part: 'create' };
    case 'restore':
    case 'search':
    case 'subject':
      return { cluster, screen: 'streams', rest: [], part: screen };
    case 'access':
      return { cluster, screen: 'accounts', rest: [], part: screen };
    case 'rolling-restart':
      return { cluster, screen: 'servers', rest: [], part: screen };
    case 'servers':
      if (first === undefined || !['maintenance', 'replace', 'take-out'].includes(second)) break;
      return { cluster, screen, rest: [first], part: 'maintenance' };
    case 'streams': {
      if (first === undefined || sub === undefined) break;
      if (sub === 'consumers' && name !== undefined)
        return { cluster, screen, rest: [first, second, name], part: oneOf(consumerParts, deeper) };
      return { cluster, screen, rest: [first, second], part: oneOf(streamParts, sub) };
    }
    default:
      break;
  }
  return { cluster, screen: known, rest, part: null };
}

function oneOf<Word extends string>(words: readonly Word[], text: string | undefined): Word | null {
  return words.find((word) => word === text) ?? null;
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

export function useRouteInfo(): RouteInfo {
  const route = parseRoute(useLocation({ select: (location) => location.pathname }));
  // The maintenance page becomes the replacement once it has noted in its address that the server is away.
  const isAway = useLocation({ select: (location) => Boolean(new URLSearchParams(location.searchStr).get('away')) });
  return route.part === 'maintenance' && isAway ? { ...route, part: 'replace' } : route;
}

export interface Crumb {
  readonly text: string;
  /** Set if the text is a name. */
  readonly kind?: NameKind;
  readonly href: string | null;
}

interface CrumbOptions {
  readonly clusterName?: string | null;
  readonly domain?: string;
  /** The only account needs no mention. */
  readonly hasOneAccount?: boolean;
}

/** Builds the breadcrumbs of a route; the last one is the current page. */
export function crumbsOf(
  place: RouteInfo,
  screenName: (screen: ScreenName) => string,
  { clusterName = null, domain = '', hasOneAccount = false }: CrumbOptions = {},
): readonly Crumb[] {
  const { cluster, screen, rest, part } = place;
  if (cluster === null) return [];
  const item = navItems.find((known) => known.screen === screen);
  const crumbs: Crumb[] = [{ text: clusterName ?? cluster, kind: 'cluster', href: paths.overview(cluster) }];
  if (item !== undefined) crumbs.push({ text: screenName(item.screen), href: item.href(cluster) });
  const [account, name, consumer] = rest;
  if (screen === 'streams' && account !== undefined && name !== undefined) {
    const stream = { domain: domainName(domain), account: accountId(account), name: streamName(name) };
    if (!hasOneAccount)
      crumbs.push({ text: account, kind: 'account', href: paths.streams(cluster, { filter: account }) });
    crumbs.push({ text: name, kind: 'stream', href: paths.stream(cluster, stream) });
    if (consumer !== undefined)
      crumbs.push({ text: consumer, kind: 'consumer', href: paths.consumer(cluster, stream, consumerName(consumer)) });
  } else if ((screen === 'kv' || screen === 'objects') && account !== undefined && name !== undefined) {
    const list = paths.buckets(cluster, screen === 'kv' ? 'keyValue' : 'objects', { account });
    if (!hasOneAccount) crumbs.push({ text: account, kind: 'account', href: list });
    crumbs.push({ text: name, kind: 'stream', href: null });
  } else if (screen === 'servers') {
    crumbs.push(
      ...rest.map((text) => ({ text, kind: 'server' as const, href: paths.server(cluster, serverName(text)) })),
    );
  } else {
    crumbs.push(...rest.filter(Boolean).map((text) => ({ text, kind: 'account' as const, href: null })));
  }
  if (part !== null) crumbs.push({ text: screenName(part), href: null });
  // The current page needs no link.
  return crumbs.map((crumb, index) => (index === crumbs.length - 1 ? { ...crumb, href: null } : crumb));
}

import {
  Archive,
  Boxes,
  Braces,
  ChartLine,
  ClipboardCheck,
  FlaskConical,
  History,
  Grid3x3,
  LayoutDashboard,
  Inbox,
  Layers,
  ListChecks,
  MailX,
  Monitor,
  Plug,
  RadioTower,
  Server,
  Users,
  Waypoints,
  type LucideIcon,
} from 'lucide-react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';

export type Screen =
  | 'overview'
  | 'meta'
  | 'servers'
  | 'placement'
  | 'streams'
  | 'consumers'
  | 'failed'
  | 'expected'
  | 'kv'
  | 'objects'
  | 'lag'
  | 'topology'
  | 'activity'
  | 'report'
  | 'clients'
  | 'accounts'
  | 'what-if'
  | 'walls'
  | 'streaming';

export interface NavItem {
  readonly screen: Screen;
  /** Shortcut key, pressed after `g`. */
  readonly key: string;
  readonly icon: LucideIcon;
  readonly href: (cluster: string) => string;
  /** Short count shown beside the label; `null` if unknown. */
  readonly count?: (cluster: ClusterRow) => string | null;
}

/** The navigation, in groups: the overview, the lists, the analyses, the rest. */
export const navGroups: readonly (readonly NavItem[])[] = [
  [{ screen: 'overview', key: 'o', icon: LayoutDashboard, href: paths.overview }],
  [
    { screen: 'servers', key: 's', icon: Server, href: paths.servers, count: (c) => formatCount(c.summary.servers) },
    { screen: 'streams', key: 't', icon: Layers, href: paths.streams, count: (c) => formatCount(c.summary.streams) },
    {
      screen: 'consumers',
      key: 'n',
      icon: Inbox,
      href: paths.consumers,
      count: (c) => formatCount(c.summary.consumers),
    },
    { screen: 'failed', key: 'h', icon: MailX, href: paths.failed },
    {
      screen: 'kv',
      key: 'v',
      icon: Braces,
      href: (c) => paths.buckets(c, 'keyValue'),
      count: (c) => formatCount(c.summary.buckets.keyValue),
    },
    {
      screen: 'objects',
      key: 'b',
      icon: Archive,
      href: (c) => paths.buckets(c, 'objects'),
      count: (c) => formatCount(c.summary.buckets.objects),
    },
    { screen: 'clients', key: 'i', icon: Plug, href: paths.clients, count: (c) => formatCount(c.summary.connections) },
    { screen: 'accounts', key: 'u', icon: Users, href: paths.accounts },
  ],
  [
    { screen: 'placement', key: 'p', icon: Grid3x3, href: paths.placement },
    { screen: 'lag', key: 'r', icon: ChartLine, href: paths.lag },
    { screen: 'meta', key: 'm', icon: Boxes, href: paths.meta, count: metaCount },
    { screen: 'topology', key: 'l', icon: Waypoints, href: paths.topology },
    { screen: 'what-if', key: 'w', icon: FlaskConical, href: paths.whatIf },
  ],
  [
    { screen: 'activity', key: 'a', icon: History, href: paths.activity },
    { screen: 'report', key: 'f', icon: ClipboardCheck, href: paths.report },
    { screen: 'expected', key: 'e', icon: ListChecks, href: paths.expected },
    { screen: 'walls', key: 'd', icon: Monitor, href: paths.walls },
    { screen: 'streaming', key: 'y', icon: RadioTower, href: paths.streaming },
  ],
];

export const navItems: readonly NavItem[] = navGroups.flat();

/** A screen that has a shortcut and is listed in the palette. */
export interface Destination extends Pick<NavItem, 'key' | 'href'> {
  readonly screen: Screen | 'access';
}

export const destinations: readonly Destination[] = [...navItems, { screen: 'access', key: 'c', href: paths.access }];

const tabScreens = ['overview', 'streams', 'servers', 'lag', 'consumers'] as const satisfies readonly Screen[];

export interface PhoneTab extends NavItem {
  readonly screen: (typeof tabScreens)[number];
}

/** The four of the offered screens that have a tab of their own on a phone. The others are listed under "More". */
export function phoneTabsOf(offered: readonly NavItem[]): readonly PhoneTab[] {
  return tabScreens
    .flatMap((screen) => offered.filter((item) => item.screen === screen).map((item) => ({ ...item, screen })))
    .slice(0, 4);
}

/** Responding and total peers of the first meta group. */
function metaCount(cluster: ClusterRow): string | null {
  const quorum = cluster.metas[0]?.quorum;
  return quorum === undefined ? null : `${quorum.have ?? '?'}/${quorum.of}`;
}

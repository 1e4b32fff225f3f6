import type { Blocker, NamedStream } from '#domain/actions/maintenance/checklist.ts';
import { pageHolder, type StopGrant } from '#domain/actions/maintenance/stop-grant.ts';
import { streamPlace, type ServerName } from '#domain/base/ids.ts';
import { describeFinding } from './findings/finding-text.ts';
import { unknownText } from './format.ts';
import { literal, shorten } from './literal.ts';
import { formatMoment } from './locale.ts';
import { nameList } from './name-list.ts';
import type { Translate } from './translator.ts';

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 4;

/** Describes an unmet precondition. */
export function describeBlocker(t: Translate, blocker: Blocker): string {
  switch (blocker.kind) {
    case 'noMetaLeader':
      return t('maintenance:hindrance.noMetaLeader');
    case 'noSpareVote': {
      const { have, need, of } = blocker.quorum;
      return t('maintenance:hindrance.noSpareVote', { have: have ?? '?', need, of });
    }
    case 'silent':
      return t('maintenance:hindrance.silent', {
        count: blocker.servers.length,
        servers: serverNames(t, blocker.servers),
      });
    case 'late':
      return t('maintenance:hindrance.late', { servers: serverNames(t, blocker.servers) });
    case 'leaving':
      return t('maintenance:hindrance.leaving', {
        count: blocker.servers.length,
        servers: serverNames(t, blocker.servers),
      });
    case 'unhealthy':
      return t('maintenance:hindrance.unhealthy', {
        count: blocker.servers.length,
        servers: serverNames(t, blocker.servers),
        reason: shorten(literal(blocker.reason), 200),
      });
    case 'granted':
      return describeGrant(t, blocker.grant);
    case 'grantUnreadable':
    case 'standalone':
    case 'reading':
    case 'routesDenied':
      return t(`maintenance:hindrance.${blocker.kind}`);
    case 'routes':
    case 'stalledRoutes': {
      const routes = blocker.cuts.map((cut) => cut.join(' – '));
      return t(`maintenance:hindrance.${blocker.kind}`, {
        count: routes.length,
        routes: nameList(t, routes, maxNamesShown),
      });
    }
    case 'finding':
      return t('maintenance:hindrance.finding', { title: describeFinding(t, blocker.finding).title });
    case 'run':
      return t('maintenance:hindrance.run', { done: blocker.done, of: blocker.of });
    case 'consumers': {
      const names = blocker.consumers.map(({ stream, name }) => `${streamPlace(stream).name}/${name}`);
      return t('maintenance:hindrance.consumers', {
        count: names.length,
        consumers: nameList(t, names, maxNamesShown),
      });
    }
    case 'ghosts':
      return t('maintenance:hindrance.ghosts', { count: blocker.count });
    case 'stopped':
    case 'notWhole':
    case 'changing':
    case 'unread':
      return t(`maintenance:hindrance.${blocker.kind}`, {
        count: blocker.streams.length,
        streams: streamNames(t, blocker.streams),
      });
  }
}

/** Each kind of blocker that may need a person, with what that person can safely do. */
const waysOn: Readonly<Partial<Record<Blocker['kind'], 'server' | 'routes' | 'finding' | 'replicas' | 'run'>>> = {
  noMetaLeader: 'server',
  noSpareVote: 'server',
  silent: 'server',
  routes: 'routes',
  stalledRoutes: 'routes',
  unhealthy: 'replicas',
  stopped: 'replicas',
  notWhole: 'replicas',
  changing: 'replicas',
  consumers: 'replicas',
  finding: 'finding',
  run: 'run',
};

/** The way on for the first blocker that has one, which is the likeliest cause of the others. */
export function describeWaysOn(t: Translate, blockers: readonly Blocker[]): readonly string[] {
  return blockers
    .flatMap(({ kind }) => waysOn[kind] ?? [])
    .slice(0, 1)
    .map((way) => t(`maintenance:wayOn.${way}`));
}

/** Says why these streams count as stopping with the server, although a quorum of their replicas would respond. */
export function describeDamage(t: Translate, server: ServerName, streams: readonly NamedStream[]): readonly string[] {
  if (streams.length === 0) return [];
  return [
    t('maintenance:impact.damaged', {
      count: streams.length,
      server: literal(server),
      streams: streamNames(t, streams),
    }),
  ];
}

function describeGrant(t: Translate, { server, holder, person, since }: StopGrant): string {
  const values = { server: literal(server), person: literal(person ?? unknownText), time: formatMoment(since) };
  return t(holder === pageHolder ? 'maintenance:grant.ofPage' : 'maintenance:grant.ofScript', values);
}

export function serverNames(t: Translate, servers: readonly ServerName[]): string {
  return nameList(t, servers, maxNamesShown);
}

function streamNames(t: Translate, streams: readonly NamedStream[]): string {
  const names = streams.map(({ accountName, name }) => `${accountName}/${name}`);
  return nameList(t, names, maxNamesShown);
}

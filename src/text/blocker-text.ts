import type { Blocker } from '../domain/actions/maintenance/checklist';
import { pageHolder, type StopGrant } from '../domain/actions/maintenance/stop-grant';
import { streamPlace, type ServerName } from '../domain/base/ids';
import type { StreamModel } from '../domain/cluster/model/cluster-model';
import { unknownText } from './format';
import { literal, shorten } from './literal';
import { formatMoment } from './locale';
import { nameList } from './name-list';
import type { Translate } from './translator';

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

function describeGrant(t: Translate, { server, holder, person, since }: StopGrant): string {
  const values = { server: literal(server), person: literal(person ?? unknownText), time: formatMoment(since) };
  return t(holder === pageHolder ? 'maintenance:grant.ofPage' : 'maintenance:grant.ofScript', values);
}

export function serverNames(t: Translate, servers: readonly ServerName[]): string {
  return nameList(t, servers, maxNamesShown);
}

function streamNames(t: Translate, streams: readonly StreamModel[]): string {
  const names = streams.map(({ accountName, name }) => `${accountName}/${name}`);
  return nameList(t, names, maxNamesShown);
}

import type { Finding } from '../domain/cluster/model/finding';
import { formatList, joinFacts } from '../ui/locale';
import type { Translate } from '../ui/translate';
import { formatBytes } from './format';
import { literal, shorten } from './literal';

/** The texts of a finding. */
export interface FindingText {
  /** What is wrong, and where. */
  readonly title: string;
  /** The evidence; empty if the title is enough. */
  readonly evidence: string;
  /** The one safe next step. */
  readonly advice: string;
}

/** Builds a finding's texts from its code and values. Names are made literal here. */
export function describeFinding(t: Translate, { code, values }: Finding): FindingText {
  const text = (name: string) => shorten(literal(String(values[name] ?? '')), 60);
  const number = (name: string) => Number(values[name] ?? 0);
  const reason = () => shorten(literal(String(values['reason'] ?? '')), 200);
  const servers = typeof values['servers'] === 'object' ? values['servers'] : [];
  const advice = t(`overview:advice.${code}`);
  const counts = { have: number('have'), need: number('need'), of: number('of') };
  switch (code) {
    case 'serverSilent': {
      const server = text('server');
      const announced = values['announced'];
      const word = announced === 'shutdown' || announced === 'lameduck' ? announced : 'no';
      const leader = text('heardBy');
      if (leader !== '')
        return {
          title: t('overview:finding.serverSilent', { server }),
          evidence: t('overview:evidence.heardBy', { leader }),
          advice: t('overview:advice.serverUnheard'),
        };
      return {
        title: t('overview:finding.serverSilent', { server }),
        evidence: t(`overview:evidence.announced.${word}`),
        advice,
      };
    }
    case 'serverLeaving':
      return {
        title: t('overview:finding.serverLeaving', { server: text('server') }),
        evidence: t('overview:evidence.until'),
        advice,
      };
    case 'serverUnhealthy': {
      const others = number('others');
      return {
        title: t('overview:finding.serverUnhealthy', { server: text('server') }),
        evidence: joinFacts([reason(), others > 0 ? t('servers:health.more', { count: others }) : '']),
        advice,
      };
    }
    case 'consumerStalled':
    case 'consumerUnbound':
      return {
        title: t(`overview:finding.${code}`, {
          consumer: `${text('account')} / ${text('stream')} / ${text('consumer')}`,
        }),
        evidence: joinFacts([
          code === 'consumerStalled' ? t('overview:evidence.ackLimit', { ackPending: number('ackPending') }) : '',
          t('overview:evidence.unprocessed', { count: number('pending') }),
        ]),
        advice,
      };
    case 'storageFull':
      return {
        title: t('overview:finding.storageFull', { server: text('server') }),
        evidence: t('overview:evidence.storage', {
          used: formatBytes(number('used')),
          limit: formatBytes(number('limit')),
        }),
        advice,
      };
    case 'outOfStorage':
      return {
        title: t('overview:finding.outOfStorage', { server: text('server') }),
        evidence: t('overview:evidence.jetstreamOff'),
        advice,
      };
    case 'apiLimitReached':
      return {
        title: t('overview:finding.apiLimitReached', { server: text('server') }),
        evidence: t('overview:evidence.dropped', { count: number('dropped') }),
        advice,
      };
    case 'metaRescue':
    case 'metaLeaderless':
      return {
        title: t(`overview:finding.${code}`),
        evidence: t('model:quorum', counts),
        advice,
      };
    case 'metaNoQuorum':
    case 'metaOneShort':
      return {
        title: t(`overview:finding.${code}`),
        evidence: joinFacts([t('model:quorum', counts), missing(t, servers)]),
        advice,
      };
    case 'streamOffline':
    case 'streamUnreachable':
    case 'streamNoQuorum':
    case 'streamLeaderless':
    case 'streamFull':
    case 'streamStalled':
    case 'streamReduced': {
      const count = number('streams');
      const stream = `${text('account')} / ${text('stream')}`;
      const title =
        count === 1
          ? t(`overview:finding.named.${code}`, { stream })
          : t(`overview:finding.counted.${code}`, { count });
      const example = count === 1 ? '' : t('overview:evidence.among', { stream });
      const evidence = code === 'streamOffline' ? [example, reason()] : [missing(t, servers), example];
      return { title, evidence: joinFacts(evidence), advice };
    }
  }
}

function missing(t: Translate, servers: readonly string[]): string {
  if (servers.length === 0) return '';
  return t('overview:evidence.missing', { servers: shorten(formatList(servers.map(literal), 'comma'), 60) });
}

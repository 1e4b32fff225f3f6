import type { MetaGroup, ServerModel } from '../../../domain/cluster/model/cluster-model';
import { countUnnamedServers } from '../../../domain/cluster/model/unnamed-servers';
import { useServers } from '../../../state/cluster/use-rows';
import { formatCount } from '../../../text/format';
import { literal } from '../../../text/literal';
import { joinFacts, joinSentences, withLabel } from '../../../text/locale';
import { useTranslation, type Translate } from '../../../ui/translate';
import { ServerList } from '../server-list';
import { PageLayout, type WallPageProps } from './page-layout';

export function ServersPage({ cluster }: WallPageProps) {
  const { t } = useTranslation();
  const responding = useServers().rows.filter(({ presence }) => presence.kind === 'answering').length;
  const servers = cluster.summary.servers + countUnnamedServers(cluster);
  const groups = cluster.metas.toSorted((a, b) => Number(a.mark === 'ok') - Number(b.mark === 'ok'));
  return (
    <PageLayout
      page="servers"
      sentence={t('wall:servers.responding', { responding, servers })}
      detail={joinSentences(groups.map((meta) => metaSentence(t, meta)))}
    >
      <ServerList className="flex-1" describe={(server) => ({ note: roleOf(t, server), value: loadOf(t, server) })} />
    </PageLayout>
  );
}

function metaSentence(t: Translate, { domain, leadership, quorum }: MetaGroup): string {
  const leader = leadership.kind === 'led' ? literal(leadership.by) : '';
  const sentence = t(`wall:servers.meta.${leadership.kind}`, { ...quorum, leader, have: formatCount(quorum.have) });
  return domain === '' ? sentence : withLabel(literal(domain), sentence);
}

function roleOf(t: Translate, { metaRole }: ServerModel): string {
  return metaRole === 'leader' ? t('wall:servers.leader') : '';
}

function loadOf(t: Translate, { load }: ServerModel): string {
  if (load === null) return t('model:presence.answering');
  return joinFacts([
    t('wall:servers.connections', { count: load.connections }),
    t('overview:tile.cpu', { percent: Math.round(load.cpu) }),
  ]);
}

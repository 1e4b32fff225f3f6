import type { ServerModel } from '../../../domain/cluster/model/cluster-model';
import { useServers } from '../../../state/cluster/use-rows';
import { joinFacts } from '../../../text/locale';
import { useTranslation, type Translate } from '../../../ui/translate';
import { ServerList } from '../server-list';
import { PageLayout, type WallPageProps } from './page-layout';
import { serversSentences } from './servers-sentences';

export function ServersPage({ cluster }: WallPageProps) {
  const { t } = useTranslation();
  return (
    <PageLayout page="servers" {...serversSentences(t, cluster, useServers().rows)}>
      <ServerList className="flex-1" describe={(server) => ({ note: roleOf(t, server), value: loadOf(t, server) })} />
    </PageLayout>
  );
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

import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { ServerList } from '#pages/wall/server-list.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';
import { serversSentences } from './servers-sentences.ts';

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

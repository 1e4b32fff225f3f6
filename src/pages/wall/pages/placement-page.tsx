import { useServers } from '#state/cluster/use-rows.ts';
import { unknownText } from '#text/format.ts';
import { joinFacts, joinSentences } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { streamRisks } from '#text/overview-headline.ts';
import { ServerList } from '#pages/wall/server-list.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';

export function PlacementPage({ cluster: { summary }, headline }: WallPageProps) {
  const { t } = useTranslation();
  const fullest = Math.max(1, ...useServers().rows.map(({ replicaCount }) => replicaCount ?? 0));
  const isCounted = summary.reading === null;
  const [sentence = headline.reason, ...rest] = isCounted ? streamRisks(t, summary) : [];
  return (
    <PageLayout page="placement" sentence={sentence} detail={joinSentences(rest)}>
      <ServerList
        className="flex-1"
        describe={({ replicaCount, leads, jetstream }) => {
          if (jetstream === false) return { value: t('wall:placement.noJetStream') };
          if (!isCounted || replicaCount === null || leads === null) return { value: unknownText };
          const value = joinFacts([
            t('wall:placement.replicas', { count: replicaCount }),
            t('wall:placement.leaders', { count: leads }),
          ]);
          return { value, share: replicaCount / fullest };
        }}
      />
    </PageLayout>
  );
}

import type { ReactNode } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { ChannelsTab } from './channels-tab.tsx';
import { ConnectionProblem } from './connection-problem.tsx';
import { GroupTab } from './group-tab.tsx';
import { Headline } from './headline.tsx';
import { PartitionsTab } from './partitions-tab.tsx';
import { streamingSearch, streamingTabs } from './search.ts';

const staleAfter: DurationMs = 5000;

/** The headline of a system, and its tabs. */
export function SystemView({ system, noMove }: { readonly system: StreamingSystem; readonly noMove: ReactNode }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { StreamingMove } = useFlows();
  const [{ tab }] = usePageSearch(streamingSearch);
  const isStale = useNow() - system.at > staleAfter;
  const counts = {
    group: system.members.length,
    partitions: system.partitions.length,
    channels: system.channels?.channels.length ?? 0,
    move: 0,
  };
  return (
    <>
      <Headline system={system} isStale={isStale} />
      {system.problem !== null && <ConnectionProblem problem={system.problem} hasConnected={system.hasConnected} />}
      <LinkTabs
        label={t('streaming:tabs')}
        current={tab}
        tabs={streamingTabs.map((id) => ({
          id,
          label: t(`streaming:tab.${id}`),
          meta: counts[id] === 0 ? undefined : formatCount(counts[id]),
          href: paths.streaming(cluster, { system: system.address.name, tab: id }),
        }))}
      />
      {tab === 'group' && <GroupTab system={system} isStale={isStale} />}
      {tab === 'partitions' && <PartitionsTab system={system} isStale={isStale} />}
      {tab === 'channels' && <ChannelsTab system={system} isStale={isStale} />}
      {tab === 'move' && (StreamingMove === undefined ? noMove : <StreamingMove system={system} />)}
    </>
  );
}

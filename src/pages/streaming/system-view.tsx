import type { ReactNode } from 'react';
import type { DurationMs } from '../../domain/base/time';
import type { StreamingSystem } from '../../domain/streaming/system/system';
import { useFlows } from '../../state/flows';
import { useClusterKey, usePageSearch } from '../../state/use-page-search';
import { formatCount } from '../../text/format';
import { paths } from '../../text/paths';
import { LinkTabs } from '../../ui/link-tabs';
import { useTranslation } from '../../ui/translate';
import { useNow } from '../../ui/use-now';
import { ChannelsTab } from './channels-tab';
import { ConnectionProblem } from './connection-problem';
import { GroupTab } from './group-tab';
import { Headline } from './headline';
import { PartitionsTab } from './partitions-tab';
import { streamingSearch, streamingTabs } from './search';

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

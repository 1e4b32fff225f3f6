import { useMemo, useState } from 'react';
import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import type { ChannelList, StreamingMember, StreamingSystem } from '#domain/streaming/system/system.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Chip } from '#ui/chip.tsx';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PollNotes } from '#widgets/poll-notes.tsx';
import { channelColumns, stalledOf } from './channel-columns.tsx';
import { ChannelDialog } from './channel-dialog.tsx';
import { MonitorsPanel } from './monitors-panel.tsx';
import { streamingSearch } from './search.ts';

interface ChannelsTabProps {
  readonly system: StreamingSystem;
  readonly isStale: boolean;
}

const byName = (a: StreamingChannel, b: StreamingChannel) => compareNames(a.name, b.name);
const searchableText = ({ name, subscriptions }: StreamingChannel) =>
  [name, ...subscriptions.flatMap(({ clientId, durable, queue }) => [clientId, durable, queue])].join(' ');
const channelData = (channel: StreamingChannel) => ({
  'data-testid': 'streaming-channel',
  'data-channel': channel.name,
  'data-state': stalledOf(channel) > 0 ? 'stalled' : null,
});

/** All channels, or why they are unknown. */
export function ChannelsTab({ system, isStale }: ChannelsTabProps) {
  const { t } = useTranslation();
  if (system.channels !== null) return <Channels system={system} list={system.channels} isStale={isStale} />;
  return (
    <>
      <div className="bleed">
        <EmptyState title={t('streaming:channels.unknown')}>{t('streaming:needsMonitor')}</EmptyState>
      </div>
      <MonitorsPanel monitors={system.monitors} isStale={isStale} />
    </>
  );
}

function Channels({ system, list, isStale }: ChannelsTabProps & { readonly list: ChannelList }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [search, set] = usePageSearch(streamingSearch);
  const { filter, sort } = search;
  const serverOf = useServerNames(system, list);
  const columns = useMemo(() => channelColumns(t, serverOf), [t, serverOf]);
  const responding = new Set(
    system.monitors
      .filter(
        ({ url, failure }) =>
          failure === null && system.members.some((one) => one.monitor === url && one.role === 'active'),
      )
      .map(({ url }) => url),
  );
  const isOld = ({ monitor }: StreamingChannel) => isStale || (!list.isComplete && !responding.has(monitor));
  const named = list.channels.filter(({ name }) => name === search.channel);
  // After a failover, another server has the channel.
  const selected = named.find(({ monitor }) => monitor === search.monitor) ?? named[0];
  return (
    <Panel
      title={t('streaming:tab.channels')}
      padding="none"
      className="min-h-64 flex-1"
      right={
        <>
          {!list.isComplete && <Chip tone="unknown">{t('streaming:channels.partial')}</Chip>}
          <FilterField
            label={t('streaming:channels.filter')}
            value={filter}
            onValue={(text) => set({ filter: text })}
          />
        </>
      }
    >
      <DataTable
        fill
        name="streaming-channels"
        label={t('streaming:tab.channels')}
        rows={list.channels}
        columns={columns}
        order={byName}
        rowKey={({ name, monitor }) => `${name} ${monitor}`}
        rowHref={({ name, monitor }) => paths.streaming(cluster, { ...search, channel: name, monitor })}
        rowTone={(channel) => (isOld(channel) ? 'silent' : 'normal')}
        rowData={channelData}
        sort={sortOf(sort)}
        onSort={(next) => set({ sort: sortText(next) })}
        filter={filter}
        filterText={searchableText}
        isPartial={!list.isComplete}
        isStale={isStale}
        empty={<EmptyState title={t(filter === '' ? 'streaming:channels.none' : 'streaming:channels.noneFiltered')} />}
      />
      <PollNotes
        notes={[t(list.isComplete ? 'streaming:channels.note' : 'streaming:channels.partialNote')]}
        at={list.at}
      />
      {selected !== undefined && (
        <ChannelDialog
          channel={selected}
          at={list.at}
          isStale={isOld(selected)}
          onClose={() => set({ channel: '', monitor: '' })}
        />
      )}
    </Panel>
  );
}

/** `null` if one server has all channels. Keeps its identity between polls, so that the rows are not drawn again. */
function useServerNames({ members }: StreamingSystem, { channels }: ChannelList) {
  const isDivided = channels.some(({ monitor }) => monitor !== channels[0]?.monitor);
  const [kept, keep] = useState(members);
  const isSame = (one: StreamingMember, index: number) =>
    one.name === kept[index]?.name && one.monitor === kept[index].monitor;
  if (!members.every(isSame)) keep(members);
  return useMemo(
    () =>
      isDivided
        ? ({ monitor }: StreamingChannel) => kept.find((one) => one.monitor === monitor)?.name ?? monitor
        : null,
    [isDivided, kept],
  );
}

import type { ReactNode } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { formatCount } from '#text/format.ts';
import { paths, streamTabs, withRange, type StreamTab } from '#text/paths.ts';
import { TableHostContext, useTableHost } from '#ui/data-table/table-context.ts';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ActivityLink } from '#widgets/activity/activity-link.tsx';
import { consumersOf } from '#widgets/stream-columns.tsx';

interface StreamTabsProps {
  readonly stream: StreamKey;
  readonly current: StreamTab;
  readonly children: ReactNode;
}

/** The tabs of one stream, and the current one's content. A table's tools go beside the tabs, not into the header. */
export function StreamTabs({ stream: key, current, children }: StreamTabsProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const range = useChosenRange();
  const stream = useStream(key);
  const hasContent = useFlows().StreamMessages !== undefined;
  const [host, slotRef] = useTableHost(true);
  const counts: Partial<Record<StreamTab, string>> = stream
    ? { consumers: consumersOf(stream).value, replicas: formatCount(stream.replicas.length || null) }
    : {};
  const tabs = streamTabs
    .filter((id) => hasContent || id === current || (id !== 'messages' && id !== 'subjects'))
    .map((id) => ({
      id,
      label: t(`streams:tabs.${id}`),
      meta: counts[id],
      href: withRange(
        paths.streamTab(cluster, streamPlace(key), id),
        id === 'overview' || id === 'replicas' ? range : null,
      ),
    }));
  return (
    <>
      <div className="flex shrink-0 *:first:min-w-0 *:first:flex-1">
        <LinkTabs label={t('streams:stream')} current={current} tabs={tabs} />
        <div className="flex items-center border-b border-line pl-2">
          <div ref={slotRef} className="flex" />
          <ActivityLink isQuiet href={withRange(paths.activityOf(cluster, { kind: 'stream', stream: key }), range)} />
        </div>
      </div>
      <TableHostContext value={host}>{children}</TableHostContext>
    </>
  );
}

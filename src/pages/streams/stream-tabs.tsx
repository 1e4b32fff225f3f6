import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { formatCount } from '#text/format.ts';
import { paths, streamTabs, withRange, type StreamTab } from '#text/paths.ts';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { useTranslation } from '#ui/translate.ts';
import { consumersOf } from '#widgets/stream-columns.tsx';

interface StreamTabsProps {
  readonly stream: StreamKey;
  readonly current: StreamTab;
}

/** The tabs of one stream. */
export function StreamTabs({ stream: key, current }: StreamTabsProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const range = useChosenRange();
  const stream = useStream(key);
  const hasContent = useFlows().StreamMessages !== undefined;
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
  const activity = {
    id: 'activity',
    label: t('activity:link'),
    href: withRange(paths.activityOf(cluster, { kind: 'stream', stream: key }), range),
  };
  return <LinkTabs label={t('streams:stream')} current={current} tabs={[...tabs, activity]} />;
}

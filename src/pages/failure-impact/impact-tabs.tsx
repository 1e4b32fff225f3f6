import type { ReactNode } from 'react';
import type { RowImpacts } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Tabs } from '#ui/tabs.tsx';
import { useTranslation } from '#ui/translate.ts';
import { StreamTable } from '#widgets/stream-table.tsx';

const streamLists = ['stops', 'unreachable', 'moves', 'without', 'notKnown'] as const;
export const impactTabIds = [...streamLists, 'consumers'] as const;
type ImpactTabId = (typeof impactTabIds)[number];

interface ImpactTabsProps {
  readonly fates: RowImpacts<StreamModel>;
  /** Renders the affected consumers. */
  readonly consumers: () => ReactNode;
  readonly current: ImpactTabId;
  readonly onList: (list: ImpactTabId) => void;
}

/** Lists the streams and consumers behind the counts. */
export function ImpactTabs({ fates, consumers, current, onList }: ImpactTabsProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const trends = useRowTrends('stream');
  return (
    <div data-testid="what-if-streams" data-list={current}>
      <Tabs
        label={t('what-if:lists.title')}
        current={current}
        onTab={onList}
        tabs={[
          ...streamLists.map((id) => ({
            id,
            label: t(`what-if:lists.${id}`),
            meta: formatCount(fates[id].length),
            content: () => (
              <div className="bleed">
                {fates[id].length === 0 ? (
                  <EmptyState title={t('what-if:lists.none')} />
                ) : (
                  <StreamTable
                    streams={fates[id]}
                    trends={trends}
                    hrefOf={(stream) => paths.stream(cluster, stream)}
                    empty={null}
                  />
                )}
              </div>
            ),
          })),
          { id: 'consumers' as const, label: t('what-if:lists.consumers'), content: consumers },
        ]}
      />
    </div>
  );
}

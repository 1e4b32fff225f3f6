import * as v from 'valibot';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { isDegraded } from '#domain/cluster/diagnosis/incident.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { TimeRange } from '#domain/cluster/trends/trend.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { searchChoice, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { ClusterPicture } from './picture/cluster-picture.tsx';
import { MetaLine } from './picture/meta-line.tsx';
import { ServersTable } from './servers-table.tsx';

interface ServersPanelProps {
  readonly cluster: ClusterRow;
  readonly servers: TopicListing<ServerModel>;
  readonly range: TimeRange;
}

const search = v.object({ view: searchChoice(['', 'picture', 'table']) });
const noMetas = [] as const;
/** With more servers the table comes first, because it renders only the rows that are in view. */
const maxPictured = 100;

/** The servers as a picture of the cluster, or as a table that can be exported. */
export function ServersPanel({ cluster, servers: { rows, loaded }, range }: ServersPanelProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const [{ view: chosen }, set] = usePageSearch(search);
  const view = chosen || (rows.length > maxPictured ? 'table' : 'picture');
  const isTenant = cluster.tenant !== undefined;
  // A tenant learns of a meta group's trouble from the verdict.
  const metas = isTenant ? noMetas : cluster.metas;
  const hasServers = loaded && rows.length > 0;
  return (
    <Panel
      title={<a href={paths.servers(key)}>{t('servers:title')}</a>}
      right={
        <>
          <PartialChip cluster={cluster} of={['statsz', 'placement']} />
          <Segmented
            label={t('overview:picture.view')}
            current={view}
            options={(['picture', 'table'] as const).map((id) => ({ id, label: t(`overview:picture.views.${id}`) }))}
            onChoose={(next) => set({ view: next })}
          />
        </>
      }
      padding={loaded ? 'none' : 'normal'}
    >
      {!loaded && <Skeleton label={t('model:loading')} lines={5} />}
      {loaded && !hasServers && <EmptyState title={t('servers:none')} />}
      {hasServers && view === 'picture' && (
        <ClusterPicture servers={rows} metas={metas} hasIncidents={isDegraded(cluster.problems)} />
      )}
      {hasServers && view === 'table' && (
        <>
          {metas.map((meta) => (
            <div key={meta.domain} className="border-b border-line px-2 py-1">
              <MetaLine meta={meta} />
            </div>
          ))}
          <ServersTable servers={rows} isTenant={isTenant} range={range} />
        </>
      )}
    </Panel>
  );
}

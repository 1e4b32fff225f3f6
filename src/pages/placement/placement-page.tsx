import { memo, useCallback, useMemo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { selectionOf, selectionText } from '#domain/cluster/failure-impact/selection.ts';
import { conditionOf, conditions, type Condition } from '#domain/cluster/model/health.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useFailureImpactRows, useStreams } from '#state/cluster/use-streams.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { MarkExportsPartial } from '#ui/data-table/table-context.ts';
import { Deferred } from '#ui/deferred.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { SiblingsContext, useSiblingsWith } from '#ui/names/name-scope.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FailureImpactBar } from '#widgets/failure-impact/failure-impact-bar.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { streamNames } from '#widgets/stream-names.tsx';
import { BalanceView } from './balance-view.tsx';
import { MatrixView } from './matrix-view.tsx';
import { search, views, type PlacementSearch, type SetSearch } from './placement-search.ts';
import { TableView } from './table-view.tsx';
import { usePlacement } from './use-placement.ts';
import type { ViewProps } from './view-props.ts';
import { ZonesView } from './zones-view.tsx';

/** Shows where all stream replicas are: as a matrix, as a table, by server and by zone. */
export function PlacementPage() {
  const { t } = useTranslation();
  const [values, set] = usePageSearch(search);
  const placement = usePlacement(values.order, values.heat === 'rate');
  const cluster = useCluster();
  const siblings = useSiblingsWith(useStreams().rows, streamNames);
  const unseen = cluster?.summary.unseenAccounts ?? [];
  const lost = useMemo(() => selectionOf(values.servers), [values.servers]);
  const chosen = useMemo(() => new Set(lost), [lost]);
  const choose = useCallback((servers: readonly ServerName[]) => set({ servers: selectionText(servers) }), [set]);
  const { rows, columns, loaded } = placement;
  const title = columns.length === 1 ? 'placement:titleOneServer' : 'placement:title';
  return (
    <Page
      fill
      title={loaded ? t(title, { count: rows.length, servers: columns.length }) : t('model:loading')}
      lead={
        <>
          <Lead rows={rows} /> <PartialChip cluster={cluster} of={['placement']} />
        </>
      }
      actions={<Actions values={values} set={set} />}
    >
      {unseen.length > 0 && (
        <Notice tone="unknown" title={t('placement:unseen', { accounts: formatList(unseen.map(literal)) })} />
      )}
      {unseen.length > 0 && <MarkExportsPartial />}
      {loaded && siblings !== null ? (
        <Deferred key={values.view}>
          <SiblingsContext value={siblings}>
            <View placement={placement} values={values} set={set} chosen={chosen} choose={choose} />
          </SiblingsContext>
        </Deferred>
      ) : (
        <Skeleton label={t('model:loading')} lines={12} />
      )}
      {lost.length > 0 && <Loss chosen={lost} onClear={() => choose([])} />}
    </Page>
  );
}

/** The page requests the streams anyway. */
function Loss({ chosen, onClear }: { readonly chosen: readonly ServerName[]; readonly onClear: () => void }) {
  const key = useClusterKey();
  return (
    <div className="overflow-hidden rounded-panel border border-line">
      <FailureImpactBar
        {...useFailureImpactRows()}
        chosen={chosen}
        href={paths.whatIf(key, chosen)}
        onClear={onClear}
      />
    </div>
  );
}

/** Memoised because the page itself re-renders for each part of a poll. */
const View = memo(function View(props: ViewProps) {
  switch (props.values.view) {
    case 'matrix':
      return <MatrixView {...props} />;
    case 'table':
      return <TableView {...props} />;
    case 'balance':
      return <BalanceView {...props} />;
    case 'zones':
      return <ZonesView {...props} />;
  }
});

interface ActionsProps {
  readonly values: PlacementSearch;
  readonly set: SetSearch;
}

function Actions({ values, set }: ActionsProps) {
  const { t } = useTranslation();
  return (
    <>
      <FilterField label={t('placement:filter')} value={values.filter} onValue={(filter) => set({ filter })} />
      <div role="group" aria-label={t('placement:view')} className="flex gap-1">
        {views.map((view) => (
          <Button
            key={view}
            look={view === values.view ? 'normal' : 'quiet'}
            aria-pressed={view === values.view}
            onClick={() => set({ view })}
          >
            {t(`placement:views.${view}`)}
          </Button>
        ))}
      </div>
    </>
  );
}

/** Counts the streams in each state, worst first. */
function Lead({ rows }: { readonly rows: readonly PlacementRow[] }) {
  const { t } = useTranslation();
  const counts = useMemo(() => {
    const found = new Map<Condition, number>();
    for (const { stream } of rows) found.set(conditionOf(stream), (found.get(conditionOf(stream)) ?? 0) + 1);
    return found;
  }, [rows]);
  const states = conditions.flatMap((condition) => {
    const count = counts.get(condition);
    return count === undefined ? [] : [t(`placement:inState.${condition}`, { count })];
  });
  return <span data-testid="placement-states">{formatList(states, 'comma')}</span>;
}

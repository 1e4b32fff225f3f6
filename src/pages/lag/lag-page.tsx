import { useMemo, type ReactNode } from 'react';
import * as v from 'valibot';
import { streamPlace } from '#domain/base/ids.ts';
import { lagStandingOf } from '#domain/cluster/lag/board.ts';
import type { LagBoard, LagRow } from '#domain/cluster/lag/lag-model.ts';
import { useLagBoard, useLagHistory, useServerLag } from '#state/cluster/use-lag.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { useTimeRange } from '#state/use-time-range.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { MarkExportsPartial } from '#ui/data-table/table-context.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Mark } from '#ui/mark.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { CoverageNote } from '#widgets/coverage.tsx';
import { BoardTable } from '#widgets/lag/board-table.tsx';
import { describeLagBoard, historyNote } from '#widgets/lag/board-text.ts';
import { HistoryPanel } from '#widgets/lag/history-panel.tsx';
import { ServerLagTable } from '#widgets/lag/server-lag-table.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { StreamNames } from '#widgets/stream-names.tsx';

const search = v.object({
  filter: searchText(''),
  sort: searchText(''),
  view: searchChoice(['', 'table']),
});

/** Above this many rows, the table is throttled instead of rendering for each part of a poll. */
const throttleAboveRows = 100;
/** In ms. */
const throttleMs = 1_000;

/** Lists all lagging replicas in the cluster, worst first, with their history. */
export function LagPage() {
  const { t } = useTranslation();
  const latestBoard = useLagBoard();
  const throttled = useThrottled(latestBoard, (latestBoard?.rows.length ?? 0) > throttleAboveRows ? throttleMs : 0);
  const { rows: streams, isReading } = useStreams();
  const summary = useCluster()?.summary;
  const moreAccess = useMoreAccessHref();
  const isPending = throttled?.replicaCount === 0 && (isReading || summary?.replicated !== 0);
  const board = isPending ? null : throttled;
  const headline = board && describeLagBoard(t, board);
  const [{ filter }, set] = usePageSearch(search);
  return (
    <Page
      actions={<FilterField label={t('lag:board.filter')} value={filter} onValue={(text) => set({ filter: text })} />}
      title={t('lag:board.title')}
      lead={
        headline === null ? (
          t('model:loading')
        ) : (
          <span
            data-testid="lag-sentence"
            data-state={headline.mark}
            data-behind={board?.behind}
            data-unknown={board?.unknown}
          >
            <span className="inline-flex gap-2">
              <Mark tone={headline.mark} className="mt-1" />
              <span className="wrap-anywhere">{headline.text}</span>
            </span>
          </span>
        )
      }
    >
      {summary?.listing && <CoverageNote text={t('model:coverage.lag')} href={moreAccess} />}
      {board === null ? (
        <Skeleton label={t('model:loading')} lines={10} />
      ) : (
        <StreamNames of={streams}>
          <Board board={board} />
        </StreamNames>
      )}
    </Page>
  );
}

const isInSync = (row: LagRow) => lagStandingOf(row) === 'inSync';

function Board({ board }: { readonly board: LagBoard }) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [{ filter }, set] = usePageSearch(search);
  const [behind, recovered] = useMemo(
    () => [board.rows.filter((row) => !isInSync(row)), board.rows.filter(isInSync)],
    [board.rows],
  );
  const hasUnknown = board.unknown > 0;
  const short = formatCount(board.behind + board.damaged);
  return (
    <>
      {board.rows.length > 0 && (
        <Panel
          title={t(hasUnknown ? 'lag:board.behindOrUnknown' : 'lag:board.behindNow')}
          meta={hasUnknown ? t('lag:board.counts', { behind: short, unknown: formatCount(board.unknown) }) : short}
          right={<PartialChip cluster={cluster} of={['placement', 'account']} />}
          padding="none"
        >
          <LaggingReplicas
            rows={behind}
            empty={
              filter === '' || behind.length === 0 ? (
                <EmptyState title={t(hasUnknown ? 'lag:board.noneKnown' : 'lag:board.none')} />
              ) : (
                <EmptyState
                  title={t('lag:board.noneFiltered')}
                  action={<Button onClick={() => set({ filter: '' })}>{t('lag:board.clear')}</Button>}
                />
              )
            }
          />
          <Advice rows={behind} />
          {board.more > 0 && (
            <p className="type-small border-t border-line px-3 py-2 text-text-3">
              {t('lag:board.more', { count: board.more })}
              <MarkExportsPartial />
            </p>
          )}
        </Panel>
      )}
      {recovered.length > 0 && (
        <Panel title={t('lag:board.recovered')} meta={formatCount(recovered.length)} padding="none">
          <LaggingReplicas rows={recovered} empty={<EmptyState title={t('lag:board.noneFiltered')} />} />
        </Panel>
      )}
      {board.replicaCount > 0 && <History board={board} />}
      <ByServer />
    </>
  );
}

function ByServer() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const [{ filter }] = usePageSearch(search);
  const { rows } = useServerLag();
  if (rows.length === 0) return null;
  return (
    <Panel
      title={t('lag:servers.title')}
      right={<PartialChip cluster={cluster} of={['placement', 'account']} />}
      padding="none"
    >
      <ServerLagTable rows={rows} filter={filter} hrefOf={({ server }) => paths.server(key, server)} />
    </Panel>
  );
}

/** Lag becomes an incident only once it lasts, and is listed here before that. */
function Advice({ rows }: { readonly rows: readonly LagRow[] }) {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  const worst = rows.find(({ store }) => store.kind === 'behind');
  if (worst === undefined || isTenant) return null;
  return (
    <p data-testid="lag-advice" className="border-t border-line px-3 py-2 text-text-2">
      {t('lag:board.advice', { server: literal(worst.server) })}
    </p>
  );
}

function LaggingReplicas({ rows, empty }: { readonly rows: readonly LagRow[]; readonly empty: ReactNode }) {
  const key = useClusterKey();
  const [{ filter, sort }, set] = usePageSearch(search);
  return (
    // Limit the height so that the history stays visible.
    <div className="flex max-h-96 flex-col">
      <BoardTable
        rows={rows}
        hrefOf={({ stream }) => paths.streamTab(key, streamPlace(stream), 'replicas')}
        sort={sortOf(sort)}
        onSort={(next) => set({ sort: sortText(next) })}
        filter={filter}
        empty={empty}
      />
    </div>
  );
}

/** Charts the replicas with the highest lag over time. */
function History({ board }: { readonly board: LagBoard }) {
  const { t } = useTranslation();
  const history = useLagHistory();
  const servers = useServers();
  const now = useCluster()?.now ?? 0;
  const [{ view }, set] = usePageSearch(search);
  const { range, onRange } = useTimeRange('hour');
  const hasLagged = history.rows.some(({ values }) => values.some((value) => value > 0));
  const isCalm = history.rows.length === 1 && !hasLagged && board.rows.length + board.use.dropped === 0;
  return (
    <HistoryPanel
      title={t('lag:history.title')}
      meta={isCalm ? undefined : t('lag:history.worst')}
      namedBy={isCalm ? 'none' : 'replica'}
      series={history.rows}
      isLoading={!history.loaded}
      servers={servers.rows}
      since={board.startedAt}
      now={now}
      range={range}
      onRange={onRange}
      view={view}
      onView={(next) => set({ view: next })}
      note={historyNote(t, board)}
    />
  );
}

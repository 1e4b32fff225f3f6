import * as v from 'valibot';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useLagBoard, useLagHistory } from '#state/cluster/use-lag.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { searchChoice, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { useTimeRange } from '#state/use-time-range.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { historyNote } from '#widgets/lag/board-text.ts';
import { HistoryPanel } from '#widgets/lag/history-panel.tsx';

const search = v.object({
  lag: searchChoice(['', 'shown']),
  view: searchChoice(['', 'table']),
});

/** Charts the lag of a stream's replicas over time. Its data and code load only when it is opened. */
export function LagHistoryPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [{ lag }, set] = usePageSearch(search);
  if (lag === 'shown') return <Shown stream={stream} />;
  return (
    <Panel
      title={t('lag:history.title')}
      right={
        <>
          <ButtonLink size="small" look="quiet" href={paths.lag(cluster)}>
            {t('lag:board.link')}
          </ButtonLink>
          <Button size="small" onClick={() => set({ lag: 'shown' })}>
            {t('lag:history.show')}
          </Button>
        </>
      }
    >
      <p className="text-text-3">{t('lag:history.closed')}</p>
    </Panel>
  );
}

function Shown({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const history = useLagHistory(stream.key);
  const board = useLagBoard();
  const servers = useServers();
  const now = useCluster()?.now ?? 0;
  const [{ view }, set] = usePageSearch(search);
  const { range, onRange } = useTimeRange('hour');
  return (
    <HistoryPanel
      title={t('lag:history.title')}
      series={history.rows}
      isLoading={!history.loaded || board === null}
      namedBy="server"
      servers={servers.rows}
      since={board?.startedAt ?? null}
      now={now}
      range={range}
      onRange={onRange}
      view={view}
      onView={(next) => set({ view: next })}
      note={board === null ? t('model:loading') : historyNote(t, board)}
    />
  );
}

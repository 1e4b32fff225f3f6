import { approximate } from '#domain/base/count.ts';
import type { LagBoard, LagRow } from '#domain/cluster/lag/lag-model.ts';
import { lacksMessages } from '#domain/cluster/model/marks.ts';
import { useLagBoard } from '#state/cluster/use-lag.ts';
import { NameScope } from '#ui/names/name-scope.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { streamNames } from '#widgets/stream-names.tsx';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallRow } from '#pages/wall/wall-row.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';

export function LagPage({ cluster: { summary }, headline }: WallPageProps) {
  const { t } = useTranslation();
  const board = useLagBoard();
  if (board === null) return <PageLayout page="lag" sentence={null} />;
  const missing = ({ store }: LagRow) => ('messages' in store ? approximate(store.messages) : 0);
  const furthest = Math.max(...board.rows.map(missing));
  return (
    <PageLayout
      page="lag"
      sentence={summary.reading === null ? sentenceOf(t, board) : headline.reason}
      hasNoRows={board.rows.length === 0}
      detail={board.unknown > 0 ? t('lag:board.unknown', { count: board.unknown }) : ''}
    >
      <NameScope rows={board.rows} names={streamNames}>
        <PagedList
          className="flex-1"
          total={board.rows.length + board.more}
          rows={board.rows.map((row) => (
            <WallRow
              key={`${row.stream} ${row.server}`}
              testId="wall-replica"
              tone={row.mark}
              name={
                <>
                  <AccountPrefix name={row.accountName} isShort />
                  <Name text={row.name} among="stream" />
                </>
              }
              note={<Name text={row.server} among="server" />}
              value={lagText(t, row)}
              share={missing(row) > 0 ? missing(row) / furthest : undefined}
            />
          ))}
        />
      </NameScope>
    </PageLayout>
  );
}

function sentenceOf(t: Translate, { behind, damaged, unknown, replicaCount }: LagBoard): string {
  if (damaged > 0) return t('lag:servers.damaged', { count: damaged });
  if (behind > 0) return t('wall:lag.behind', { count: behind, of: replicaCount });
  if (unknown > 0) return t('lag:board.noneKnown');
  return replicaCount === 0 ? t('lag:board.noReplicated') : t('lag:board.inSync', { count: replicaCount });
}

function lagText(t: Translate, row: LagRow): string {
  const { store, log, mark } = row;
  if (lacksMessages(row)) return t('model:store.damaged');
  if (store.kind === 'behind') return t('lag:messages.exact', { count: store.messages });
  if (store.kind === 'atMost') return t('wall:lag.atMost', { count: store.messages });
  if (log.kind === 'behind' && log.lasting) return t('lag:entries.exact', { count: log.entries });
  return store.kind === 'unknown' || mark === 'unknown' ? t('lag:history.unknown') : t('wall:lag.caughtUp');
}

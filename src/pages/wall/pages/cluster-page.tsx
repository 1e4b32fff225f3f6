import { clsx } from 'clsx';
import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import { placeServers, type PlacedServer } from '#domain/cluster/meta/places.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useServerLag } from '#state/cluster/use-lag.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { ReplicaSquares } from '#widgets/cluster-picture/replica-squares.tsx';
import { holdingsText, lagLine, roleLine, zoneNames } from '#widgets/cluster-picture/server-texts.ts';
import { replicasPerSquare, squaresOf } from '#widgets/cluster-picture/squares.ts';
import { Name } from '#widgets/name.tsx';
import { isUnremarkable, presenceKey } from '#widgets/presence.tsx';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallMark } from '#pages/wall/wall-mark.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';
import { serversSentences } from './servers-sentences.ts';

const serversPerRow = 3;
/** One row of a card. */
const maxSquares = 12;

/** The overview's picture of the cluster in large type. The servers follow each other by zone, three in a row. */
export function ClusterPage({ cluster }: WallPageProps) {
  const { t } = useTranslation();
  const { rows: servers } = useServers();
  const lags = new Map<string, ServerLag>(useServerLag().rows.map((lag) => [lag.server, lag]));
  const metas = cluster.tenant === undefined ? cluster.metas : [];
  const perSquare = replicasPerSquare(servers, maxSquares);
  const cards = placeServers(servers, metas).flatMap(({ zones }) =>
    zones.flatMap((zone) =>
      zone.servers.map((placed) => (
        <Card
          key={placed.key}
          placed={placed}
          zone={zoneNames(t, zone, zones).join(' ')}
          lag={lags.get(placed.key)}
          perSquare={perSquare}
          hasMetas={metas.length > 0}
        />
      )),
    ),
  );
  const rows = Array.from({ length: Math.ceil(cards.length / serversPerRow) }, (_, row) => (
    <div key={row} className="grid gap-2 pb-2 landscape:grid-cols-3">
      {cards.slice(row * serversPerRow, (row + 1) * serversPerRow)}
    </div>
  ));
  return (
    <PageLayout page="cluster" {...serversSentences(t, cluster, servers)}>
      <PagedList className="flex-1" rows={rows} />
    </PageLayout>
  );
}

interface CardProps {
  readonly placed: PlacedServer;
  readonly zone: string;
  readonly lag: ServerLag | undefined;
  readonly perSquare: number;
  readonly hasMetas: boolean;
}

function Card({ placed, zone, lag, perSquare, hasMetas }: CardProps) {
  const { t } = useTranslation();
  const { server, peer } = placed;
  const { presence, mark } = server ?? peer;
  const absence = { text: t(`model:presence.${presenceKey(presence)}`), tone: 'warn' } as const;
  const state = isUnremarkable(presence) ? roleLine(t, placed, hasMetas) : absence;
  const worst = lag && lagLine(t, lag);
  return (
    <div
      data-testid="wall-card"
      className={clsx(
        'min-w-0 rounded-panel border-2 px-2 py-1',
        peer?.role === 'leader' ? 'border-text' : 'border-line-strong',
        isNotResponding(presence) && 'wall-hatched',
      )}
    >
      <p className="flex items-center gap-2">
        <WallMark tone={mark} />
        <Name text={server?.name ?? placed.key} among="server" className="wall-name min-w-[4em] flex-1" />
        {zone !== '' && <Name text={zone} among="zone" className="max-w-1/2 text-text-2" />}
      </p>
      {state && (
        <p className={clsx('wrap-anywhere', state.tone ? toneText[state.tone] : 'text-text-2')}>{state.text}</p>
      )}
      {server && (
        <>
          <div className="py-1">
            <ReplicaSquares squares={squaresOf(server, lag, perSquare)} />
          </div>
          <p className={worst?.tone ? toneText[worst.tone] : 'text-text-2'}>
            {worst?.tone ? worst.text : holdingsText(t, server)}
          </p>
        </>
      )}
    </div>
  );
}

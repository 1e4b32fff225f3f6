import { clsx } from 'clsx';
import { useMemo } from 'react';
import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import { placeServers, type PlacedZone } from '#domain/cluster/meta/places.ts';
import type { MetaGroup, MetaPeer, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { useServerLag } from '#state/cluster/use-lag.ts';
import { useTranslation } from '#ui/translate.ts';
import { SquaresLegend } from '#widgets/cluster-picture/replica-squares.tsx';
import { zoneNames } from '#widgets/cluster-picture/server-texts.ts';
import { replicasPerSquare } from '#widgets/cluster-picture/squares.ts';
import { Name } from '#widgets/name.tsx';
import { MetaLine } from './meta-line.tsx';
import { CompactServerCard, PeerCard, ServerCard, type CardStyle } from './server-card.tsx';

interface ClusterPictureProps {
  readonly servers: readonly ServerModel[];
  readonly metas: readonly MetaGroup[];
  /** Their list takes some of the height. */
  readonly hasIncidents: boolean;
}

/** With more servers, full cards would not fit on a laptop's screen. */
const maxFullCards = 12;
/** Three rows of a card. */
const maxSquares = 40;
/** The least width of a card, in rem. */
const cardWidth = { few: 7.5, full: 10, compact: 9.75 } as const;
/** This many stay in one row beside a guide. */
const few = 5;
/** A zone of compact cards asks for another column after this many. */
const maxCompactRows = 9;

/** Every server in its zone, hanging from a line that stands for its meta group. */
export function ClusterPicture({ servers, metas, hasIncidents }: ClusterPictureProps) {
  const { t } = useTranslation();
  const groups = useMemo(() => placeServers(servers, metas), [servers, metas]);
  const lags = new Map(useServerLag().rows.map((lag) => [lag.server, lag]));
  const isCompact = servers.length > maxFullCards;
  const isDense = hasIncidents && servers.length > 2 * maxFullCards;
  const style = { isCompact, isDense, perSquare: replicasPerSquare(servers, maxSquares), hasMetas: metas.length > 0 };
  return (
    <div data-testid="cluster-picture" className="flex flex-col gap-2 px-2">
      {groups.map(({ meta, zones }) => (
        <div key={meta === null ? 'apart' : `meta ${meta.domain}`} className="flex flex-col gap-1">
          {meta !== null && <MetaLine meta={meta} />}
          {meta === null && metas.length > 0 && <p className="px-1 text-text-2">{t('overview:picture.apart')}</p>}
          <div className={clsx('flex flex-wrap gap-y-2', isCompact && 'gap-x-3')}>
            {zones.map((zone) => (
              <Zone
                key={`${zone.cluster ?? ''} ${zone.tag}`}
                zone={zone}
                names={zoneNames(t, zone, zones)}
                hasLine={meta !== null && !isCompact}
                lags={lags}
                areFew={servers.length <= few}
                style={meta === null && style.hasMetas ? { ...style, isCompact: true } : style}
              />
            ))}
          </div>
        </div>
      ))}
      {!isCompact && (
        <div className="type-small px-1 text-text-3">
          <SquaresLegend perSquare={style.perSquare} />
        </div>
      )}
    </div>
  );
}

interface ZoneProps {
  readonly zone: PlacedZone;
  readonly names: readonly string[];
  readonly hasLine: boolean;
  readonly areFew: boolean;
  readonly lags: ReadonlyMap<string, ServerLag>;
  readonly style: CardStyle;
}

function Zone({ zone: { servers }, names, hasLine, areFew, lags, style }: ZoneProps) {
  const width = style.isCompact ? cardWidth.compact : cardWidth[areFew ? 'few' : 'full'];
  const columns = style.isCompact ? Math.ceil(servers.length / maxCompactRows) : servers.length;
  const fill = style.isCompact ? 'auto-fill' : 'auto-fit';
  const Card = style.isCompact ? CompactServerCard : ServerCard;
  return (
    <div
      data-testid="zone"
      className="flex min-w-0 flex-col"
      style={{ flex: `${String(columns)} 1 ${String(columns * (width + 0.5))}rem` }}
    >
      <ul
        className={clsx('grid flex-1 gap-y-1', style.isCompact && 'content-start')}
        style={{ gridTemplateColumns: `repeat(${fill}, minmax(min(${String(width + 0.5)}rem, 100%), 1fr))` }}
      >
        {servers.map((placed) => (
          <li key={placed.key} className="flex min-w-0 flex-col">
            {hasLine && <Stem peer={placed.peer} />}
            <div className="mx-auto flex w-full max-w-112 flex-1 px-1">
              {placed.server === null ? (
                <PeerCard peer={placed.peer} />
              ) : (
                <Card placed={placed} lag={lags.get(placed.key)} style={style} />
              )}
            </div>
          </li>
        ))}
      </ul>
      {names.length > 0 && (
        <p className="type-small mx-1 mt-1 flex flex-wrap justify-center gap-x-3 rounded-b-panel border-x border-b border-line px-1 pb-0.5 text-text-3">
          {names.map((name) => (
            <Name key={name} text={name} />
          ))}
        </p>
      )}
    </div>
  );
}

/** A piece of the meta group's line, and the server's connection to it. A server that is no peer has none. */
function Stem({ peer }: { readonly peer: MetaPeer | null }) {
  return (
    <span aria-hidden className="flex h-3.5 justify-center border-t border-line-strong">
      {peer !== null && <span className={clsx('h-full', stemOf(peer))} />}
    </span>
  );
}

function stemOf({ presence, role, log }: MetaPeer): string {
  if (!isResponding(presence)) return 'border-l-2 border-dotted border-unknown';
  if (role === 'leader') return 'border-l-2 border-text-2';
  return log.kind === 'behind' ? 'border-l-2 border-busy' : 'border-l border-line-strong';
}

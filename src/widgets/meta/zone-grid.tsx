import { clsx } from 'clsx';
import { peerKey, type MetaCluster, type MetaZone } from '#domain/cluster/meta/arrange.ts';
import type { MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { Name } from '#widgets/name.tsx';
import { peerMark } from '#widgets/presence.tsx';
import { usePeerStatusText } from '#widgets/use-peer-status-text.ts';
import type { MetaDiagramContext } from './diagram-context.ts';
import { PeerNode, peerTextClass } from './peer.tsx';
import { ZoneLabel, ZoneResponding } from './zone-label.tsx';

interface MetaZoneGridProps {
  readonly clusters: readonly MetaCluster[];
  /** The width of the whole diagram, in px. */
  readonly width: number;
  readonly use: MetaDiagramContext;
}

/** The width of a peer with its name and age, in px. */
const column = 176;
/** Rows in a zone before it gets another column. */
const rows = 20;

/** Layout for many peers: listed by zone, with zones grouped by cluster. */
export function MetaZoneGrid({ clusters, width, use }: MetaZoneGridProps) {
  const available = Math.max(Math.floor(width / column), 1);
  const named = clusters.length > 1;
  const columns = Math.min(Math.max(...clusters.map(({ zones }) => widthOf(zones, available))), available);
  return (
    <div className="flex flex-col gap-3">
      {clusters.map((cluster) => (
        <section key={cluster.name} className="flex flex-col gap-1.5">
          {named && (
            <div>
              <ZoneLabel name={cluster.name} kind="cluster" servers={cluster.servers} use={use} />
            </div>
          )}
          <div className="grid items-start gap-2" style={grid(columns)}>
            {cluster.zones.map((zone) => (
              <ZoneSection key={zone.tag} zone={zone} maxColumns={columns} placed={cluster.name !== null} use={use} />
            ))}
          </div>
        </section>
      ))}
    </div>
  );
}

/** Returns a zone's column count. An untagged zone takes all columns. */
function columnsOf({ tag, peers }: MetaZone, available: number): number {
  return tag === '' ? available : Math.min(Math.ceil(peers.length / rows) || 1, available);
}

function widthOf(zones: readonly MetaZone[], available: number): number {
  return zones.reduce((sum, zone) => sum + columnsOf(zone, available), 0);
}

/** Names run down one column, then the next. */
const rowsOf = (peers: number, columns: number) => ({
  gridTemplateRows: `repeat(${String(Math.max(Math.ceil(peers / columns), 1))}, auto)`,
});
const grid = (columns: number) => ({ gridTemplateColumns: `repeat(${String(columns)}, minmax(0, 1fr))` });

interface ZoneSectionProps {
  readonly zone: MetaZone;
  /** The number of available columns. */
  readonly maxColumns: number;
  readonly placed: boolean;
  readonly use: MetaDiagramContext;
}

function ZoneSection({ zone, maxColumns, placed, use }: ZoneSectionProps) {
  const { tag, peers, servers } = zone;
  const columns = columnsOf(zone, maxColumns);
  return (
    <div className="min-w-0 rounded-panel border border-line" style={{ gridColumn: `span ${String(columns)}` }}>
      {(tag !== '' || !placed) && (
        <div className="flex items-center justify-between gap-2 px-2 pt-1">
          <ZoneLabel name={placed ? tag : null} kind="zone" servers={servers} use={use} />
          <span className="type-small text-text-3">
            <ZoneResponding zone={zone} />
          </span>
        </div>
      )}
      <div className="grid grid-flow-col gap-x-3 p-1" style={{ ...grid(columns), ...rowsOf(peers.length, columns) }}>
        {peers.map((peer) => (
          <ZonePeer key={peerKey(peer)} peer={peer} use={use} />
        ))}
      </div>
    </div>
  );
}

function ZonePeer({ peer, use }: { readonly peer: MetaPeer; readonly use: MetaDiagramContext }) {
  const { t } = useTranslation();
  const { short } = usePeerStatusText(peer);
  const isLeader = peer.role === 'leader';
  return (
    <PeerNode
      peer={peer}
      use={use}
      className="grid min-h-6 pointer-coarse:min-h-9 grid-cols-[0.75rem_minmax(0,1fr)_auto] items-center gap-x-1.5 px-1"
    >
      <Mark tone={peerMark(peer)} size={10} />
      <Name
        text={peer.server ?? t('meta:nameless', { peer: peer.peer ?? '?' })}
        className={clsx('wrap-anywhere', peerMark(peer) === 'unknown' && 'text-text-2')}
      />
      <span className={clsx('type-small flex items-center gap-1 whitespace-nowrap', peerTextClass(peer))}>
        {isLeader && <Crown />}
        <span>{isLeader ? t('model:role.leader') : peer.ghost ? t('meta:ghostShort') : short}</span>
      </span>
    </PeerNode>
  );
}

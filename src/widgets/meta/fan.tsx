import { clsx } from 'clsx';
import { Fragment, type ReactNode } from 'react';
import { peerKey, type MetaCluster, type MetaZone } from '#domain/cluster/meta/arrange.ts';
import type { MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { useTranslation } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { Name } from '#widgets/name.tsx';
import { usePeerStatusText } from '#widgets/use-peer-status-text.ts';
import type { MetaDiagramContext } from './diagram-context.ts';
import { outsideName, PeerCircle, PeerNode, peerTextClass } from './peer.tsx';
import { ZoneLabel } from './zone-label.tsx';

/** The minimum and the comfortable width of the text below a circle, in px. */
const narrow = 94;
const roomy = 150;
/** More would be crowded at any width. */
const maxFanPeers = 10;

/** Returns how many peers fit side by side in `width` px. */
export function fanCapacity(width: number): number {
  return Math.min(Math.floor(width / narrow), maxFanPeers);
}

interface MetaFanProps {
  readonly clusters: readonly MetaCluster[];
  readonly leader: MetaPeer | null;
  readonly use: MetaDiagramContext;
}

/** A zone and its grid columns: 1-based, with `to` exclusive. */
interface ZoneSlot {
  readonly zone: MetaZone;
  readonly from: number;
  readonly to: number;
}

function zoneSlots(zones: readonly MetaZone[]): readonly ZoneSlot[] {
  return zones.reduce<readonly ZoneSlot[]>((stands, zone) => {
    const from = stands.at(-1)?.to ?? 1;
    return [...stands, { zone, from, to: from + columnPeers(zone).length }];
  }, []);
}

/** Draws the followers side by side in their zones, each with a line from the leader that shows its contact. */
export function MetaFan({ clusters, leader, use }: MetaFanProps) {
  const columns: readonly (MetaPeer | null)[] = clusters.flatMap(({ zones }) => zones.flatMap(columnPeers));
  const style = { gridTemplateColumns: `repeat(${String(columns.length)}, minmax(0, 1fr))` };
  const stands = zoneSlots(clusters.flatMap(({ zones }) => zones));
  return (
    <div className="mx-auto w-full" style={{ maxWidth: columns.length * roomy }}>
      {leader !== null && <Spokes columns={columns} />}
      <div className="grid" style={style}>
        {clusters.map(({ name, zones, servers }) => {
          const own = stands.filter(({ zone }) => zones.includes(zone));
          return (
            <Fragment key={name}>
              {own.map((stand) => (
                <FanZone key={stand.zone.tag} stand={stand} leader={leader} placed={name !== null} use={use} />
              ))}
              {clusters.length > 1 && name !== null && (
                <Bracket row={3} from={own[0]?.from ?? 1} to={own.at(-1)?.to ?? 1}>
                  <ZoneLabel name={name} kind="cluster" servers={servers} use={use} />
                </Bracket>
              )}
            </Fragment>
          );
        })}
      </div>
    </div>
  );
}

/** `null` is the leader's place in its zone. */
function columnPeers({ peers, hasLeader }: MetaZone): readonly (MetaPeer | null)[] {
  return hasLeader ? [null, ...peers] : peers;
}

interface FanZoneProps {
  readonly stand: ZoneSlot;
  readonly leader: MetaPeer | null;
  readonly placed: boolean;
  readonly use: MetaDiagramContext;
}

function FanZone({ stand: { zone, from, to }, leader, placed, use }: FanZoneProps) {
  const { tag, servers } = zone;
  return (
    <>
      {columnPeers(zone).map((peer, index) => (
        <div key={peer ? peerKey(peer) : ''} className="row-start-1 grid" style={{ gridColumnStart: from + index }}>
          {peer ? <FanPeer peer={peer} use={use} /> : leader && <LeaderPlace leader={leader} />}
        </div>
      ))}
      {(tag !== '' || !placed) && (
        <Bracket row={2} from={from} to={to}>
          <ZoneLabel name={placed ? tag : null} kind="zone" servers={servers} use={use} />
        </Bracket>
      )}
    </>
  );
}

interface BracketProps {
  readonly row: number;
  readonly from: number;
  readonly to: number;
  readonly children: ReactNode;
}

function Bracket({ row, from, to, children }: BracketProps) {
  return (
    <div
      className="mx-1.5 mt-1.5 flex min-w-0 items-center justify-center rounded-b-panel border-x border-b border-line px-1 pt-0.5 pb-1"
      style={{ gridRow: row, gridColumn: `${String(from)} / ${String(to)}` }}
    >
      {children}
    </div>
  );
}

/** Lines from below the leader to the centre of each column. All columns are equally wide. */
function Spokes({ columns }: { readonly columns: readonly (MetaPeer | null)[] }) {
  const middle = columns.length / 2;
  return (
    <svg
      aria-hidden="true"
      viewBox={`0 0 ${String(columns.length)} 1`}
      preserveAspectRatio="none"
      className="-mt-1 block h-10 w-full"
    >
      {columns.map((peer, index) => (
        <line
          key={peer ? peerKey(peer) : ''}
          x1={middle}
          y1={0}
          x2={index + 0.5}
          y2={1}
          vectorEffect="non-scaling-stroke"
          className={peer ? lineOf(peer) : 'stroke-text-2 stroke-3'}
        />
      ))}
    </svg>
  );
}

/** A ghost peer has no line to the leader. */
function lineOf(peer: MetaPeer): string {
  if (peer.ghost) return 'stroke-transparent';
  if (peer.presence.kind !== 'answering') return 'stroke-unknown [stroke-dasharray:3_4]';
  return peer.log.kind === 'behind' ? 'stroke-busy stroke-[1.5]' : 'stroke-line-strong';
}

/** The leader is drawn at the top. This shows where it stands, at the end of a heavy line. */
function LeaderPlace({ leader }: { readonly leader: MetaPeer }) {
  const { t } = useTranslation();
  return (
    <span data-testid="leader-place" className="flex min-w-0 flex-col items-center gap-1 px-0.5 pb-1 text-center">
      <span className="flex size-10 items-center justify-center rounded-full border-2 border-text-2">
        <Crown />
      </span>
      <Name text={leader.server ?? t('meta:nameless', { peer: leader.peer ?? '?' })} className="type-strong" />
    </span>
  );
}

function FanPeer({ peer, use }: { readonly peer: MetaPeer; readonly use: MetaDiagramContext }) {
  const { t } = useTranslation();
  const { contact, log } = usePeerStatusText(peer);
  const name = outsideName(peer, (id) => t('meta:nameless', { peer: id }));
  return (
    <PeerNode peer={peer} use={use} className="flex w-full min-w-0 flex-col items-center gap-1 px-0.5 pb-1">
      <PeerCircle peer={peer} />
      {name !== null && <Name text={name} className="type-strong text-center wrap-anywhere" />}
      <span className="type-small flex max-w-full flex-col items-center text-center">
        <span className={clsx('wrap-anywhere', peerTextClass(peer))}>{contact}</span>
        {log !== null && <span className={peer.log.kind === 'behind' ? 'text-busy-ink' : 'text-text-3'}>{log}</span>}
        {peer.ghost && <span className="text-warn-ink">{t('meta:ghost')}</span>}
      </span>
    </PeerNode>
  );
}

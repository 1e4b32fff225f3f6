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
const roomy = 230;
/** More would be crowded at any width. */
const maxFanPeers = 10;

/** Returns how many peers fit side by side in `width` px. */
export function fanCapacity(width: number): number {
  return Math.min(Math.floor(width / narrow), maxFanPeers);
}

interface MetaFanProps {
  readonly clusters: readonly MetaCluster[];
  readonly isLed: boolean;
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
    return [...stands, { zone, from, to: from + zone.peers.length }];
  }, []);
}

/** Draws the peers side by side in their zones. Each hangs on the leader's line by one that shows its contact. */
export function MetaFan({ clusters, isLed, use }: MetaFanProps) {
  const columns = clusters.flatMap(({ zones }) => zones.flatMap(({ peers }) => peers));
  const style = { gridTemplateColumns: `repeat(${String(columns.length)}, minmax(0, 1fr))` };
  const stands = zoneSlots(clusters.flatMap(({ zones }) => zones));
  return (
    <div className="mx-auto w-full" style={{ maxWidth: columns.length * roomy }}>
      {isLed && <Lines peers={columns} />}
      <div className="grid" style={style}>
        {clusters.map(({ name, zones, servers }) => {
          const own = stands.filter(({ zone }) => zones.includes(zone));
          return (
            <Fragment key={name}>
              {own.map((stand) => (
                <FanZone key={stand.zone.tag} stand={stand} placed={name !== null} use={use} />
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

interface FanZoneProps {
  readonly stand: ZoneSlot;
  readonly placed: boolean;
  readonly use: MetaDiagramContext;
}

function FanZone({ stand: { zone, from, to }, placed, use }: FanZoneProps) {
  const { tag, servers } = zone;
  return (
    <>
      {zone.peers.map((peer, index) => (
        <div key={peerKey(peer)} className="row-start-1 grid" style={{ gridColumnStart: from + index }}>
          <FanPeer peer={peer} use={use} />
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

/** One line above all peers, and one down to each. All columns are equally wide. */
function Lines({ peers }: { readonly peers: readonly MetaPeer[] }) {
  return (
    <div aria-hidden className="relative flex h-7 items-end justify-around">
      <span
        className="absolute top-3 border-t border-line-strong"
        style={{ insetInline: `${String(50 / peers.length)}%` }}
      />
      {peers.map((peer) => (
        <span key={peerKey(peer)} className={clsx('relative flex h-4 w-0 justify-center', lineOf(peer))}>
          {peer.role === 'leader' && (
            <span className="absolute -top-3 flex bg-ground px-1.5 py-1">
              <Crown />
            </span>
          )}
        </span>
      ))}
    </div>
  );
}

/** A ghost peer has no line to the leader. */
function lineOf(peer: MetaPeer): string {
  if (peer.ghost) return '';
  if (peer.presence.kind !== 'answering') return 'border-l border-dashed border-unknown';
  return peer.log.kind === 'behind' ? 'border-l-2 border-busy' : 'border-l border-line-strong';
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
        {peer.role === 'leader' && <span className="font-medium">{use.leads}</span>}
        <span className={clsx('wrap-anywhere', peerTextClass(peer))}>{contact}</span>
        {log !== null && <span className={peer.log.kind === 'behind' ? 'text-busy-ink' : 'text-text-3'}>{log}</span>}
        {peer.ghost && <span className="text-warn-ink">{t('meta:ghost')}</span>}
      </span>
    </PeerNode>
  );
}

import { peerKey, type MetaCluster, type MetaZone } from '../../domain/cluster/meta/arrange';
import { Mark } from '../../ui/mark';
import { peerMark } from '../presence';
import type { MetaDiagramContext } from './diagram-context';
import { PeerNode } from './peer';
import { ZoneLabel, ZoneResponding } from './zone-label';

interface MetaCompactPeersProps {
  readonly clusters: readonly MetaCluster[];
  readonly use: MetaDiagramContext;
}

/** Compact layout for many followers: one mark each, in one row per zone. */
export function MetaCompactPeers({ clusters, use }: MetaCompactPeersProps) {
  return (
    <div className="flex flex-col gap-2 border-t border-line pt-2">
      {clusters.map(({ name, zones, servers }) => (
        <div key={name} className="grid grid-cols-[fit-content(8rem)_minmax(0,1fr)_auto] items-start gap-x-3">
          {clusters.length > 1 && name !== null && (
            <span className="col-span-full">
              <ZoneLabel name={name} kind="cluster" servers={servers} use={use} />
            </span>
          )}
          {zones.map((zone) => (
            <ZoneRow key={zone.tag} zone={zone} name={name === null ? null : zone.tag} use={use} />
          ))}
        </div>
      ))}
    </div>
  );
}

interface ZoneRowProps {
  readonly zone: MetaZone;
  readonly name: string | null;
  readonly use: MetaDiagramContext;
}

function ZoneRow({ zone, name, use }: ZoneRowProps) {
  return (
    <div className="contents">
      <span className="py-1">
        {name !== '' && (
          <ZoneLabel name={name} kind="zone" servers={zone.servers} hasLeader={zone.hasLeader} use={use} />
        )}
      </span>
      <span className="flex flex-wrap">
        {zone.peers.map((peer) => (
          <PeerNode key={peerKey(peer)} peer={peer} use={use} className="flex size-6 items-center justify-center">
            <Mark tone={peerMark(peer)} size={12} />
          </PeerNode>
        ))}
      </span>
      <span className="type-small py-1 text-text-3">
        <ZoneResponding zone={zone} />
      </span>
    </div>
  );
}

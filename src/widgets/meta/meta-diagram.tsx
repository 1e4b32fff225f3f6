import { useMemo, useRef, type ReactNode } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { arrangeMetaGroup, type MetaCluster } from '../../domain/cluster/meta/arrange';
import type { MetaGroup, ServerModel } from '../../domain/cluster/model/cluster-model';
import { useTranslation } from '../../ui/translate';
import { useWidth } from '../../ui/use-width';
import { MetaCompactPeers } from './compact-peers';
import type { DiagramSelection, MetaDiagramContext } from './diagram-context';
import { fanCapacity, MetaFan } from './fan';
import { LeaderSlot } from './leader-slot';
import { MetaNonPeers } from './non-peers';
import { useRovingFocus } from './use-roving-focus';
import { MetaZoneGrid } from './zone-grid';

export interface MetaDiagramProps {
  readonly meta: MetaGroup;
  readonly metas: readonly MetaGroup[];
  readonly servers: readonly ServerModel[];
  readonly pick?: DiagramSelection | null;
  readonly hrefOf: (server: ServerName) => string;
  /** Draws large groups as status marks only. */
  readonly compact?: boolean;
  /** Extra text for the leader, such as how long it has led. */
  readonly leads?: ReactNode;
}

/** Up to this many peers are named even in the compact form. */
const maxNamedPeers = 14;
/** The width assumed before the first layout, in px. */
const defaultWidth = 440;

/** Drops zones that hold only the leader. Selectable diagrams skip this, so that those zones can be selected. */
function withFollowers(clusters: readonly MetaCluster[]): readonly MetaCluster[] {
  return clusters
    .map((cluster) => ({ ...cluster, zones: cluster.zones.filter(({ peers }) => peers.length > 0) }))
    .filter(({ zones }) => zones.length > 0);
}

/**
 * Draws the meta group: the leader on its own, and the followers by cluster and zone with their contact and lag. A few
 * are placed side by side; many are listed by zone.
 */
export function MetaDiagram({ meta, metas, servers, pick = null, hrefOf, compact = false, leads }: MetaDiagramProps) {
  const { t } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame) || defaultWidth;
  const arrangement = useMemo(() => arrangeMetaGroup(meta, metas, servers), [meta, metas, servers]);
  const roving = useRovingFocus();
  const use: MetaDiagramContext = { asOf: meta.asOf, pick, hrefOf, roving };
  const { leader, outsiders } = arrangement;
  const clusters = pick === null ? withFollowers(arrangement.clusters) : arrangement.clusters;
  const columns = clusters.flatMap(({ zones }) => zones).reduce((sum, { peers }) => sum + Math.max(peers.length, 1), 0);
  const crowd = compact && meta.peers.length > maxNamedPeers;
  const form = columns <= fanCapacity(width) ? 'fan' : crowd ? 'marks' : 'bays';
  return (
    <div
      ref={frame}
      role="group"
      aria-label={t('meta:drawing')}
      data-testid="meta-drawing"
      className="flex flex-col gap-3"
      onKeyDown={roving.onKeyDown}
    >
      <LeaderSlot meta={meta} leader={leader} servers={servers} use={use} leads={leads} />
      {form === 'fan' && <MetaFan clusters={clusters} leader={leader} use={use} />}
      {form === 'bays' && <MetaZoneGrid clusters={clusters} width={width} use={use} />}
      {form === 'marks' && <MetaCompactPeers clusters={clusters} use={use} />}
      <MetaNonPeers outsiders={outsiders} use={use} />
    </div>
  );
}

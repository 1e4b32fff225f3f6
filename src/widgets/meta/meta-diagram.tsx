import { useMemo, useRef, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { arrangeMetaGroup } from '#domain/cluster/meta/arrange.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useTranslation } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import type { DiagramSelection, MetaDiagramContext } from './diagram-context.ts';
import { fanCapacity, MetaFan } from './fan.tsx';
import { LeaderSlot } from './leader-slot.tsx';
import { MetaNonPeers } from './non-peers.tsx';
import { useRovingFocus } from './use-roving-focus.ts';
import { MetaZoneGrid } from './zone-grid.tsx';

export interface MetaDiagramProps {
  readonly meta: MetaGroup;
  readonly metas: readonly MetaGroup[];
  readonly servers: readonly ServerModel[];
  readonly pick: DiagramSelection;
  readonly hrefOf: (server: ServerName) => string;
  /** Extra text for the leader, such as how long it has led. */
  readonly leads?: ReactNode;
}

/** The width assumed before the first layout, in px. */
const defaultWidth = 480;

/**
 * Draws the meta group: the leader on its own, and the followers by cluster and zone with their contact and lag. A few
 * are placed side by side; many are listed by zone.
 */
export function MetaDiagram({ meta, metas, servers, pick, hrefOf, leads }: MetaDiagramProps) {
  const { t } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame) || defaultWidth;
  const arrangement = useMemo(() => arrangeMetaGroup(meta, metas, servers), [meta, metas, servers]);
  const roving = useRovingFocus();
  const use: MetaDiagramContext = { asOf: meta.asOf, pick, hrefOf, roving };
  const { leader, clusters, outsiders } = arrangement;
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
      {meta.peers.length <= fanCapacity(width) ? (
        <MetaFan clusters={clusters} leader={leader} use={use} />
      ) : (
        <MetaZoneGrid clusters={clusters} leader={leader} width={width} use={use} />
      )}
      <MetaNonPeers outsiders={outsiders} use={use} />
    </div>
  );
}

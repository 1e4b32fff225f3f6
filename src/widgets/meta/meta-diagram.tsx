import { useMemo, useRef, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { arrangeMetaGroup } from '#domain/cluster/meta/arrange.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import { Name } from '#widgets/name.tsx';
import type { DiagramSelection, MetaDiagramContext } from './diagram-context.ts';
import { fanCapacity, MetaFan } from './fan.tsx';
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

/** Draws each peer once, by cluster and zone. A few are placed side by side; many are listed. */
export function MetaDiagram({ meta, metas, servers, pick, hrefOf, leads }: MetaDiagramProps) {
  const { t } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame) || defaultWidth;
  const arrangement = useMemo(() => arrangeMetaGroup(meta, metas, servers), [meta, metas, servers]);
  const roving = useRovingFocus();
  const use: MetaDiagramContext = { asOf: meta.asOf, pick, hrefOf, roving, leads: leads ?? t('model:log.leader') };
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
      {leader === null && <Vacant meta={meta} />}
      {meta.peers.length <= fanCapacity(width) ? (
        <MetaFan clusters={clusters} isLed={leader !== null} use={use} />
      ) : (
        <MetaZoneGrid clusters={clusters} width={width} use={use} />
      )}
      <MetaNonPeers outsiders={outsiders} use={use} />
    </div>
  );
}

function Vacant({ meta: { leadership, mark } }: { readonly meta: MetaGroup }) {
  const { t } = useTranslation();
  const last = leadership.kind === 'led' ? null : leadership.last;
  return (
    <p className="flex flex-wrap items-baseline justify-center gap-x-3" data-testid="meta-vacant" data-state={mark}>
      <span className={leadership.kind === 'noQuorum' ? 'text-crit-ink' : 'text-text-2'}>
        {t(`model:leadership.${leadership.kind}`, { leader: '' })}
      </span>
      {last !== null && (
        <span className="type-small text-text-3">
          <Message id="meta:lastLeader" elements={{ leader: <Name text={last} /> }} />
        </span>
      )}
    </p>
  );
}

import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { peerKey } from '#domain/cluster/meta/arrange.ts';
import type { HealthMark as MarkValue, MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import { formatList, withLabel } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { peerAttributes } from '#widgets/data-attributes.ts';
import { peerMark } from '#widgets/presence.tsx';
import { usePeerStatusText } from '#widgets/use-peer-status-text.ts';
import type { MetaDiagramContext } from './diagram-context.ts';

interface PeerNodeProps {
  readonly peer: MetaPeer;
  readonly use: MetaDiagramContext;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A peer in the diagram. Clicking toggles its selection. */
export function PeerNode({ peer, use, className, children }: PeerNodeProps) {
  const { t } = useTranslation();
  const { asOf, pick, roving } = use;
  const { server } = peer;
  const key = peerKey(peer);
  const texts = usePeerStatusText(peer);
  const label = withLabel(
    literal(server ?? t('meta:nameless', { peer: peer.peer ?? '?' })),
    formatList([t(`model:role.${peer.role}`), ...texts.all, ...(peer.ghost ? [t('meta:ghost')] : [])], 'comma'),
  );
  const chosen = server !== null && pick.chosen.has(server);
  const common = {
    ...peerAttributes(peer, asOf),
    'data-testid': 'meta-peer',
    title: label,
    className: clsx('relative rounded-panel text-left', server !== null && 'hover:bg-raised', className),
  };
  // A peer without a known server cannot be selected.
  if (server === null) return <span {...common}>{children}</span>;
  const stop = {
    ...common,
    'aria-label': label,
    'data-member': key,
    tabIndex: roving.active === null || roving.active === key ? 0 : -1,
    onFocus: () => roving.setActive(key),
  };
  const others = [...pick.chosen].filter((name) => name !== server);
  return (
    <button
      type="button"
      role="checkbox"
      aria-checked={chosen}
      {...stop}
      className={clsx(stop.className, chosen && 'bg-accent-tint outline-1 outline-accent')}
      onClick={() => pick.onChoose(chosen ? others : [...others, server])}
    >
      {children}
    </button>
  );
}

const stroke: Readonly<Record<MarkValue, string>> = {
  ok: 'stroke-ok',
  busy: 'stroke-busy',
  warn: 'stroke-warn',
  crit: 'stroke-crit',
  unknown: 'stroke-unknown [stroke-dasharray:3_3]',
};

/** Longer names go below the circle. */
const fits = 4;

/** A peer's circle, with its name if it fits and its mark on the edge. A ghost's circle is unfilled. */
export function PeerCircle({ peer }: { readonly peer: MetaPeer }) {
  const isLeader = peer.role === 'leader';
  const size = 44;
  const middle = size / 2;
  const name = literal(peer.server ?? '?');
  return (
    <span className="relative block shrink-0" aria-hidden="true">
      <svg width={size} height={size} className="block">
        <circle
          cx={middle}
          cy={middle}
          r={middle - 2}
          className={clsx(
            peer.ghost ? 'fill-none' : 'fill-panel',
            isLeader ? 'stroke-3' : 'stroke-[1.5]',
            stroke[peerMark(peer)],
          )}
        />
        {name.length <= fits && (
          <text
            x={middle}
            y={middle + 4.5}
            textAnchor="middle"
            className={clsx(
              peerMark(peer) === 'unknown' ? 'fill-text-2' : 'fill-text',
              isLeader ? 'type-strong' : 'type-body',
            )}
          >
            {name}
          </text>
        )}
      </svg>
      <span className="absolute -right-0.5 bottom-0 flex rounded-full bg-panel p-px">
        <Mark tone={peerMark(peer)} size={11} />
      </span>
    </span>
  );
}

/** Returns the colour of a peer's status text. Ghosts and peers that are not responding get the warning colour. */
export function peerTextClass({ presence, ghost, mark }: MetaPeer): string {
  if (presence.kind === 'silent' || ghost) return 'text-warn-ink';
  return mark === 'ok' ? 'text-text-2' : toneText[mark];
}

/** Returns a peer's name if it does not fit in its circle. */
export function outsideName({ server, peer }: MetaPeer, nameless: (peer: string) => string): string | null {
  if (server === null) return nameless(peer ?? '?');
  return literal(server).length <= fits ? null : server;
}

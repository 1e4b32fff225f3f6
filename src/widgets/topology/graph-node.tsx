import { clsx } from 'clsx';
import type { KeyboardEvent } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { HealthMark as MarkValue } from '#domain/cluster/model/cluster-model.ts';
import type { LinkTally } from '#domain/cluster/topology/tally.ts';
import type { TopologyServer } from '#domain/cluster/topology/topology-model.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, withLabel } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { presenceKey } from '#widgets/presence.tsx';
import { SvgName } from '#widgets/svg-name.tsx';
import type { GraphNodePosition } from './node-position.ts';
import { dotRadius, maxNameLengths } from './ring-shape.ts';

const stroke: Readonly<Record<MarkValue, string>> = {
  ok: 'stroke-ok',
  busy: 'stroke-busy',
  warn: 'stroke-warn',
  crit: 'stroke-crit',
  unknown: 'stroke-unknown [stroke-dasharray:2_2]',
};

export interface ServerNodeProps {
  readonly server: TopologyServer;
  readonly place: GraphNodePosition;
  readonly isLeaf: boolean;
  readonly selected: boolean;
  readonly faint: boolean;
  readonly tabbable: boolean;
  /** How many of its expected links are up. */
  readonly links: Pick<LinkTally, 'up' | 'of'>;
  readonly onToggle: (name: ServerName) => void;
  readonly onKey: (event: KeyboardEvent<SVGGElement>) => void;
}

/** A server in the graph. Clicking toggles its selection. */
export function ServerNode(props: ServerNodeProps) {
  const { server, place, isLeaf, selected, faint, tabbable, links, onToggle, onKey } = props;
  const { t } = useTranslation();
  const { name, presence, mark } = server;
  const whole = literal(name);
  const kind = presence?.kind ?? 'outside';
  const word = presence === null ? t('topology:outside') : t(`model:presence.${presenceKey(presence)}`);
  const shape = { place, name, mark, selected };
  return (
    <g
      role="checkbox"
      aria-checked={selected}
      aria-label={formatList(
        [whole, word, t('topology:linksUp', { up: formatCount(links.up), count: links.of })],
        'comma',
      )}
      tabIndex={tabbable ? 0 : -1}
      data-testid="topology-server"
      data-server={name}
      data-state={mark}
      data-presence={kind}
      data-as-of={server.asOf}
      className={clsx(
        'cursor-pointer outline-none [&:focus-visible>.focus]:stroke-accent',
        faint && !selected && 'opacity-50',
      )}
      onClick={() => {
        onToggle(name);
      }}
      onKeyDown={onKey}
    >
      <title>{withLabel(whole, word)}</title>
      {place.ring?.roomy === false ? <Dot {...shape} /> : <Plate {...shape} />}
      {isLeaf && (
        <text
          x={place.x}
          y={place.y + (place.angle < 0 ? -place.half[1] - 8 : place.half[1] + 16)}
          textAnchor="middle"
          className="type-small fill-text-3"
        >
          {presence === null ? t('topology:outsideLeaf') : t('topology:kind.leaf')}
        </text>
      )}
    </g>
  );
}

interface ShapeProps {
  readonly place: GraphNodePosition;
  readonly name: string;
  readonly mark: MarkValue;
  readonly selected: boolean;
}

function Plate({ place, name, mark, selected }: ShapeProps) {
  const { x, y, half } = place;
  const [wide, high] = half;
  const box = (more: number) => ({
    x: x - wide - more,
    y: y - high - more,
    width: 2 * (wide + more),
    height: 2 * (high + more),
    rx: 4 + more,
  });
  return (
    <>
      <rect {...box(3)} className="focus fill-none stroke-transparent stroke-2" />
      <rect
        {...box(0)}
        className={clsx(
          selected ? 'fill-accent-tint stroke-accent stroke-2' : 'fill-panel stroke-line-strong',
          mark === 'unknown' && '[stroke-dasharray:3_3]',
        )}
      />
      <g transform={`translate(${String(x - wide + 8)} ${String(y - 6)})`}>
        <Mark tone={mark} />
      </g>
      <SvgName
        name={name}
        among="server"
        room={maxNameLengths.plate}
        x={x - wide + 24}
        y={y + 4}
        className={clsx('type-small', mark === 'unknown' ? 'fill-text-2' : 'fill-text')}
      />
    </>
  );
}

/** A dot on a large ring. Its name runs along the radius and is never upside down. */
function Dot({ place: { x, y, angle }, name, mark, selected }: ShapeProps) {
  const left = Math.cos(angle) < -1e-9;
  const degrees = (angle * 180) / Math.PI + (left ? 180 : 0);
  return (
    <>
      <circle cx={x} cy={y} r={9} className="focus fill-transparent stroke-transparent stroke-2" />
      <circle
        cx={x}
        cy={y}
        r={selected ? dotRadius + 1.5 : dotRadius}
        className={clsx(selected ? 'fill-accent' : 'fill-panel', 'stroke-[1.5]', stroke[mark])}
      />
      <SvgName
        name={name}
        among="server"
        room={maxNameLengths.dot}
        transform={`translate(${String(x)} ${String(y)}) rotate(${String(degrees)}) translate(${left ? '-13' : '13'} 4)`}
        textAnchor={left ? 'end' : 'start'}
        className={clsx('type-small', selected ? 'fill-text' : 'fill-text-2')}
      />
    </>
  );
}

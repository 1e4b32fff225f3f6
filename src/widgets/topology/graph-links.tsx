import { clsx } from 'clsx';
import type { HealthMark as MarkValue } from '#domain/cluster/model/cluster-model.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { withLabel } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { widthInCharacters } from '#widgets/text-width.ts';
import type { lineBetween } from './layout.ts';
import { formatShortRtt, linkAttributes, useLinkTexts } from './link-text.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** How a link is drawn. `plain`: with its round-trip time. `bare`: with its mark only. `thin`: one of very many. */
export type LinkStyle = 'plain' | 'bare' | 'thin';

export interface LinkLineProps {
  readonly link: TopologyLink;
  readonly line: GraphSegment;
  readonly selected: boolean;
  /** Dimmed because other links are selected. */
  readonly faint: boolean;
  readonly look: LinkStyle;
  /** The position of the round-trip label as a fraction of the line's length, chosen to avoid crossings. */
  readonly labelAt: number;
  readonly onSelect: (link: TopologyLink) => void;
}

/**
 * Draws one link. A missing link has its own style; one that only one end lists is solid from that end to the middle.
 */
export function LinkLine({ link, line, selected, faint, look, labelAt, onSelect }: LinkLineProps) {
  const { name, sentence } = useLinkTexts();
  const isMarked = link.mark !== 'ok' && link.mark !== 'unknown' && (look !== 'thin' || link.outlier === null);
  const showsRtt = link.rtt !== null && (selected || look === 'plain' || (look === 'bare' && link.outlier !== null));
  return (
    <g
      data-testid="topology-link"
      {...linkAttributes(link)}
      className={clsx('cursor-pointer', faint && !selected && 'opacity-30')}
      onClick={() => {
        onSelect(link);
      }}
    >
      <title>{withLabel(name(link), sentence(link))}</title>
      <line {...line} className="stroke-transparent stroke-[12]" />
      {selected && <line {...line} className="stroke-accent stroke-[6] opacity-40" />}
      <Strokes link={link} line={line} thin={look === 'thin'} />
      {showsRtt ? (
        <LineLabel at={along(line, labelAt)} text={formatShortRtt(link.rtt)} mark={isMarked ? link.mark : null} />
      ) : (
        isMarked && <Glyph mark={link.mark} {...along(line, look === 'thin' ? 0.3 : 0.5)} />
      )}
    </g>
  );
}

type GraphSegment = ReturnType<typeof lineBetween>;

interface StrokesProps {
  readonly link: TopologyLink;
  readonly line: GraphSegment;
  readonly thin: boolean;
}

function Strokes({ link: { state, endStatuses: texts, outlier }, line, thin }: StrokesProps) {
  switch (state) {
    case 'both':
      return (
        <line
          {...line}
          className={outlier === null ? 'stroke-line-strong' : thin ? 'stroke-warn opacity-60' : 'stroke-warn stroke-2'}
        />
      );
    case 'missing':
      return <line {...line} className="stroke-crit stroke-2 [stroke-dasharray:2_7]" />;
    case 'ended':
    case 'unknown':
      return <line {...line} className="stroke-unknown [stroke-dasharray:2_6]" />;
    case 'oneEnd':
    case 'oneWay': {
      const middle = along(line, 0.5);
      const first = { ...line, x2: middle.x, y2: middle.y };
      const second = { ...line, x1: middle.x, y1: middle.y };
      const [seen, unseen] = texts[0] === 'listed' ? [first, second] : [second, first];
      const stroke = state === 'oneWay' ? 'stroke-warn stroke-2' : 'stroke-line-strong';
      return (
        <>
          <line {...seen} className={stroke} />
          <line {...unseen} className={clsx(stroke, '[stroke-dasharray:2_5]')} />
        </>
      );
    }
  }
}

function along({ x1, y1, x2, y2 }: GraphSegment, share: number): Point {
  return { x: x1 + (x2 - x1) * share, y: y1 + (y2 - y1) * share };
}

/** Uses both shape and colour, like all marks. */
export function Glyph({ mark, x, y }: { readonly mark: MarkValue } & Point) {
  return (
    <g transform={`translate(${String(x)} ${String(y)})`}>
      <circle r={10} className="fill-canvas" />
      <g transform="translate(-7 -7)">
        <Mark tone={mark} size={14} />
      </g>
    </g>
  );
}

interface LineLabelProps {
  readonly at: Point;
  readonly text: string;
  readonly mark: MarkValue | null;
}

/** A label on a line, preceded by its mark, on its own background. */
function LineLabel({ at: { x, y }, text, mark }: LineLabelProps) {
  const width = widthInCharacters(text) * 6.2 + 6;
  const room = mark === null ? 0 : 16;
  return (
    <g>
      <rect x={x - (width + room) / 2} y={y - 8} width={width + room} height={16} className="fill-canvas" />
      {mark !== null && (
        <g transform={`translate(${String(x - (width + room) / 2 + 2)} ${String(y - 7)})`}>
          <Mark tone={mark} size={14} />
        </g>
      )}
      <text
        x={x + room / 2}
        y={y + 4}
        textAnchor="middle"
        className={clsx('type-small', mark === null ? 'fill-text-3' : 'fill-text')}
      >
        {text}
      </text>
    </g>
  );
}

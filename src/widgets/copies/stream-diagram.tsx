import { clsx } from 'clsx';
import { copyMark, type CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import { backlogOf } from '#domain/cluster/balance/copies/site-pairs.ts';
import { NameScope } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { streamNames } from '#widgets/stream-names.tsx';
import { SvgName } from '#widgets/svg-name.tsx';
import { backlogText } from './copy-text.ts';
import { lineStyles } from './line-styles.ts';

/** A mirror or source as one of its two streams sees it. `name` is that of the other. */
export interface CopyAtStream extends CopyBalance {
  readonly way: 'into' | 'outOf';
}

interface StreamDiagramProps {
  readonly name: string;
  /** The worst first. */
  readonly copies: readonly CopyAtStream[];
}

/** Maximum boxes per side. The rest appear only in the table. */
const maxBoxesPerSide = 8;
const box = { width: 200, height: 30, gap: 10 };
const reach = 170;
const inset = 1;

/**
 * Draws upstream streams on the left, this stream in the middle and downstream streams on the right. The table below
 * has the same data.
 */
export function StreamDiagram({ name, copies }: StreamDiagramProps) {
  const { t } = useTranslation();
  const feeds = {
    into: copies.filter(({ way }) => way === 'into'),
    outOf: copies.filter(({ way }) => way === 'outOf'),
  };
  const into = feeds.into.slice(0, maxBoxesPerSide);
  const outOf = feeds.outOf.slice(0, maxBoxesPerSide);
  const rows = Math.max(into.length, outOf.length, 1);
  const height = rows * (box.height + box.gap) - box.gap + 2 * inset;
  const middle = height / 2;
  const left = into.length > 0 ? box.width + reach : 0;
  const width = left + box.width + (outOf.length > 0 ? box.width + reach : 0) + 2 * inset;
  const label = t('copies:drawing', { into: feeds.into.length, outOf: feeds.outOf.length });
  return (
    <div className="hidden overflow-x-auto border-b border-line p-3 @2xl:block">
      <NameScope rows={[{ name }, ...into, ...outOf]} names={streamNames}>
        <svg
          role="img"
          aria-label={label}
          width={width}
          height={height}
          viewBox={`0 0 ${String(width)} ${String(height)}`}
        >
          {into.map((feed, index) => (
            <Arm
              key={feed.key}
              feed={feed}
              box={inset}
              from={[inset + box.width, heightOf(index, into.length, middle)]}
              to={[left + inset, middle]}
            />
          ))}
          {outOf.map((feed, index) => (
            <Arm
              key={feed.key}
              feed={feed}
              box={left + box.width + reach + inset}
              from={[left + box.width + inset, middle]}
              to={[left + box.width + reach + inset, heightOf(index, outOf.length, middle)]}
            />
          ))}
          <Box x={left + inset} y={middle} name={name} isOwn />
        </svg>
      </NameScope>
    </div>
  );
}

/** Returns a box's vertical centre, with all boxes centred in the drawing. */
function heightOf(index: number, count: number, middle: number): number {
  return middle + (index - (count - 1) / 2) * (box.height + box.gap);
}

interface ArmProps {
  readonly feed: CopyAtStream;
  /** Left edge of the other stream's box. */
  readonly box: number;
  readonly from: readonly [x: number, y: number];
  readonly to: readonly [x: number, y: number];
}

/** Another stream and the arrow between it and this one. */
function Arm({ feed, box: x, from: [x1, y1], to: [x2, y2] }: ArmProps) {
  const { t } = useTranslation();
  const bend = (x1 + x2) / 2;
  const y = x < x1 ? y1 : y2;
  const [textX, anchor] = x < x1 ? [x1 + 8, 'start' as const] : [x2 - 8, 'end' as const];
  const backlog = backlogOf(feed);
  const lagText = backlog?.count ? t('copies:waitingFact', { amount: backlogText(t, backlog) }) : '';
  return (
    <g>
      <path
        d={`M${String(x1)} ${String(y1)} C${String(bend)} ${String(y1)} ${String(bend)} ${String(y2)} ${String(x2)} ${String(y2)}`}
        className={clsx('fill-none', lineStyles[copyMark[feed.state]])}
        strokeWidth={feed.kind === 'mirror' ? 3 : 1.5}
      />
      <path d={`M${String(x2)} ${String(y2)} l-7 -4 v8 z`} className="fill-text-2" />
      <text x={textX} y={y - 5} textAnchor={anchor} className="type-small fill-text-2">
        {lagText}
      </text>
      <Box x={x} y={y} name={feed.name} />
    </g>
  );
}

function Box({
  x,
  y,
  name,
  isOwn = false,
}: {
  readonly x: number;
  readonly y: number;
  readonly name: string;
  readonly isOwn?: boolean;
}) {
  return (
    <g>
      <rect
        x={x}
        y={y - box.height / 2}
        width={box.width}
        height={box.height}
        rx={3}
        className={clsx(isOwn ? 'fill-accent-tint stroke-accent' : 'fill-canvas stroke-line-strong')}
      />
      <SvgName
        name={name}
        among="stream"
        room={22}
        x={x + 10}
        y={y + 4}
        className={clsx('type-strong', isOwn ? 'fill-accent' : 'fill-text')}
      />
    </g>
  );
}

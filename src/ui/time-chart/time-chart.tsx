import { clsx } from 'clsx';
import { useMemo, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Period } from '#lib/period.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { useWidth } from '#ui/use-width.ts';
import { percent, shareOf, type Lane, type Marker, type TimeAxis } from './chart.ts';
import { formatOnAxis, indexAt, spanOf } from './geometry.ts';
import { LaneRow, readingsOf, rowClass } from './lane.tsx';
import { groupMarkers } from './marker-groups.ts';
import { MarkerLinks } from './markers.tsx';
import { useDrag } from './use-drag.tsx';

export interface TimeChartProps {
  /** The accessible name of the time axis, along which the arrow keys move the cross-hair. */
  readonly label: string;
  readonly axis: TimeAxis;
  readonly lanes: readonly Lane[];
  readonly markers?: readonly Marker[];
  /** Shaded in all lanes. */
  readonly bands?: readonly Period[];
  /** The page has more urgent work than to load the chart library. */
  readonly isHeldBack?: boolean;
  /** A period was dragged. */
  readonly onPeriod: (period: Period) => void;
}

const none: readonly never[] = [];

/** Charts on one time axis, with shared markers and a shared cross-hair. Must be inside a `@container`. */
export function TimeChart({ label, axis, lanes, markers, bands = none, isHeldBack = false, onPeriod }: TimeChartProps) {
  const track = useRef<HTMLDivElement>(null);
  const width = useWidth(track);
  const drag = useDrag(axis, () => track.current?.getBoundingClientRect(), onPeriod);
  const groups = useMemo(() => (markers ? groupMarkers(markers, axis, width) : none), [markers, axis, width]);
  // A time, not an index, so that it stays with its point while the chart moves on.
  const [pointed, setPointed] = useState<number | null>(null);
  const [first, last, read] = [indexAt(axis, axis.from), indexAt(axis, axis.to), indexAt(axis, pointed ?? axis.to)];
  const span = spanOf(axis, read);
  const middle = (span.from + span.to) / 2;
  // What lies before the first point or after the last can be long.
  const time = formatOnAxis(axis, read < 0 || read >= axis.edges.length - 1 ? middle : span.from);

  const point = ({ clientX }: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    const share = box === undefined ? NaN : (clientX - box.left) / box.width;
    const index = indexAt(axis, axis.from + share * (axis.to - axis.from));
    setPointed(share >= 0 && share <= 1 ? spanOf(axis, index).from : null);
  };
  const move = (event: KeyboardEvent) => {
    const steps = keySteps[event.key];
    if (steps === undefined) return;
    event.preventDefault();
    setPointed(spanOf(axis, Math.min(Math.max(read + steps, first), last)).from);
  };

  return (
    <div
      className="relative touch-pan-y select-none"
      {...drag.handlers}
      onPointerMove={point}
      onPointerDown={point}
      // A finger leaves as soon as it is lifted, which is when the values can be read.
      onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setPointed(null)}
    >
      {markers && (
        <div className={clsx(rowClass, 'h-7')}>
          <div className="relative col-start-2">
            <MarkerLinks axis={axis} groups={groups} />
          </div>
        </div>
      )}
      {lanes.map((lane) => (
        <LaneRow
          key={lane.id}
          {...{ lane, axis, bands, isHeldBack }}
          markers={groups}
          cursor={pointed === null ? null : read}
          hasTimes={lane === lanes.at(-1)}
        />
      ))}
      {drag.selection}
      <div className={clsx(rowClass, '-mt-6')}>
        <div
          ref={track}
          role="slider"
          tabIndex={0}
          aria-label={label}
          aria-valuemin={first}
          aria-valuemax={last}
          aria-valuenow={read}
          aria-valuetext={joinFacts([
            time,
            ...lanes.map((lane) => withLabel(lane.title, readingsOf(lane, read).join(', '))),
          ])}
          onKeyDown={move}
          onFocus={() => setPointed((at) => at ?? axis.to)}
          onBlur={() => setPointed(null)}
          className="type-small relative col-start-2 h-6 focus-visible:focus-ring-inset"
        >
          {pointed !== null && (
            <span
              data-testid="chart-time"
              className="absolute top-0.5 -translate-x-1/2 rounded-control bg-text px-1.5 py-px whitespace-nowrap text-canvas"
              style={{ left: `max(${percent(shareOf(axis, middle))}, 1.5rem)` }}
            >
              {time}
            </span>
          )}
        </div>
      </div>
    </div>
  );
}

const keySteps: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
};

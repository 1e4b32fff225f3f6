import { clsx } from 'clsx';
import { useMemo, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Period } from '#lib/period.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { useWidth } from '#ui/use-width.ts';
import { percent, shareOf, type Lane, type Marker, type TimeAxis } from './chart.ts';
import { formatOnAxis, tickText, timeTicks } from './geometry.ts';
import { LaneRow, readingsOf, rowClass } from './lane.tsx';
import { groupMarkers } from './marker-groups.ts';
import { MarkerLinks } from './markers.tsx';
import { useDrag } from './use-drag.tsx';

export interface TimeChartProps {
  /** The accessible name of the time axis, along which the arrow keys move the cross-hair. */
  readonly label: string;
  readonly axis: TimeAxis;
  readonly lanes: readonly Lane[];
  readonly markers: readonly Marker[];
  /** Shaded in all lanes. */
  readonly bands: readonly Period[];
  /** A period was dragged. */
  readonly onPeriod: (period: Period) => void;
}

/** In px. */
const tickRoom = 110;

/** Charts on one time axis, with shared markers and a shared cross-hair. Must be inside a `@container`. */
export function TimeChart({ label, axis, lanes, markers, bands, onPeriod }: TimeChartProps) {
  const track = useRef<HTMLDivElement>(null);
  const width = useWidth(track);
  const drag = useDrag(axis, () => track.current?.getBoundingClientRect(), onPeriod);
  const groups = useMemo(() => groupMarkers(markers, axis, width), [markers, axis, width]);
  // A time, not an index, so that it stays with its point while the chart moves on.
  const [pointed, setPointed] = useState<number | null>(null);
  const indexAt = (at: number) => Math.floor((Math.min(Math.max(at, axis.from), axis.to - 1) - axis.first) / axis.step);
  const timeOf = (index: number) => axis.first + index * axis.step;
  const cursor = pointed === null ? null : indexAt(pointed);
  const read = cursor ?? indexAt(axis.to);

  const point = ({ clientX }: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    const share = box === undefined ? NaN : (clientX - box.left) / box.width;
    setPointed(share >= 0 && share <= 1 ? timeOf(indexAt(axis.from + share * (axis.to - axis.from))) : null);
  };
  const move = (event: KeyboardEvent) => {
    const steps = keySteps[event.key];
    if (steps === undefined) return;
    event.preventDefault();
    setPointed(timeOf(indexAt(timeOf(read + steps))));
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
      <div className={clsx(rowClass, 'h-7 border-b', groups.length > 0 ? 'border-line' : 'border-transparent')}>
        <div data-plot="" className="relative">
          <MarkerLinks axis={axis} groups={groups} />
        </div>
      </div>
      {lanes.map((lane) => (
        <LaneRow key={lane.id} lane={lane} axis={axis} markers={groups} bands={bands} cursor={cursor} />
      ))}
      {drag.selection}
      <div className={rowClass}>
        <div
          ref={track}
          data-plot=""
          role="slider"
          tabIndex={0}
          aria-label={label}
          aria-valuemin={indexAt(axis.from)}
          aria-valuemax={indexAt(axis.to)}
          aria-valuenow={read}
          aria-valuetext={joinFacts([
            formatOnAxis(axis, timeOf(read)),
            ...lanes.map((lane) => withLabel(lane.title, readingsOf(lane, read).join(', '))),
          ])}
          onKeyDown={move}
          onFocus={() => setPointed((at) => at ?? axis.to)}
          onBlur={() => setPointed(null)}
          className="type-label relative h-6.5 focus-visible:focus-ring-inset"
        >
          <TimeLabels axis={axis} width={width} cursor={cursor} />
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

function TimeLabels({ axis, width, cursor }: { axis: TimeAxis; width: number; cursor: number | null }) {
  const { times, hasSeconds } = timeTicks(axis, Math.max(3, Math.min(width / tickRoom, 12)));
  const pointed = cursor === null ? null : shareOf(axis, axis.first + (cursor + 0.5) * axis.step);
  const isClear = (share: number) => share * width > 20 && (pointed === null || Math.abs(share - pointed) * width > 64);
  return (
    <>
      {times
        .filter((at) => isClear(shareOf(axis, at)))
        .map((at) => (
          <span
            key={at}
            className="absolute top-1.25 -translate-x-1/2 whitespace-nowrap text-text-3"
            style={{ left: percent(shareOf(axis, at)) }}
          >
            {tickText(at, hasSeconds)}
          </span>
        ))}
      {pointed !== null && (
        <span
          data-testid="chart-time"
          className="absolute top-1 -translate-x-1/2 rounded-control bg-text px-1.5 py-px whitespace-nowrap text-canvas"
          style={{ left: `max(${percent(pointed)}, 1.5rem)` }}
        >
          {formatOnAxis(axis, axis.first + (cursor ?? 0) * axis.step)}
        </span>
      )}
    </>
  );
}

import { useState } from 'react';

interface RangeStripProps {
  /** The deleted share of each equal-sized bin, 0 to 1. Empty if unknown or nothing is deleted. */
  readonly bins: readonly number[];
  /** The step at which the list starts, out of `steps`. */
  readonly step: number;
  readonly steps: number;
  readonly label: string;
  readonly formatStep: (step: number) => string;
  readonly onGo: (step: number) => void;
}

/** Shows a stream's sequences as a slider. Deleted ranges are hatched; the more is deleted, the taller the hatching. */
export function RangeStrip({ bins, step, steps, label, formatStep, onGo }: RangeStripProps) {
  const [dragged, drag] = useState<number | null>(null);
  const at = dragged ?? step;
  const go = () => {
    if (dragged === null) return;
    drag(null);
    if (dragged !== step) onGo(dragged);
  };
  return (
    <div className="relative h-6">
      <svg
        viewBox={`0 0 ${String(Math.max(bins.length, 1))} 10`}
        preserveAspectRatio="none"
        aria-hidden
        className="pointer-events-none absolute inset-x-0 top-1.5 h-3 w-full rounded-control bg-ramp-3"
      >
        {bins.map(
          (share, index) =>
            share > 0 && (
              <rect key={index} x={index} width={1.02} y={0} height={Math.max(2, share * 10)} className="fill-canvas" />
            ),
        )}
      </svg>
      <input
        type="range"
        min={0}
        max={steps}
        value={at}
        aria-label={label}
        aria-valuetext={formatStep(at)}
        title={formatStep(at)}
        onChange={(event) => drag(Number(event.target.value))}
        onPointerUp={go}
        onKeyUp={go}
        onBlur={go}
        className="range-strip absolute inset-0 w-full"
      />
    </div>
  );
}

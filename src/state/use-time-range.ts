import { useNavigate, useSearch } from '@tanstack/react-router';
import { useCallback, useMemo } from 'react';
import { sampledRanges, trendRanges, type TimeRange, type TrendRange } from '#domain/cluster/trends/trend.ts';
import { rangeSearch } from '#text/paths.ts';
import { readPeriod } from '#text/typed-period.ts';
import { engineHome } from './engine/engine-home.ts';
import { useFrame } from './frame.ts';

/** `span` is a released name of `range`. */
const parameters = ['range', 'span', 'from', 'to'];

/** The time range in the address. `null`: it has none, or one that cannot be read. */
export function useChosenRange(): TimeRange | null {
  const text = useSearch({
    strict: false,
    select: (search: Readonly<Record<string, string>>) => parameters.map((name) => search[name]).join('\n'),
  });
  return useMemo(() => rangeOf(text.split('\n')), [text]);
}

function rangeOf([range, span, from = '', to = '']: readonly string[]): TimeRange | null {
  const period = readPeriod(from, to, Date.now());
  return period.ok ? period.value : (trendRanges.find((one) => one === (range || span)) ?? null);
}

interface RangeControl<Range> {
  readonly range: Range;
  readonly presets: readonly TrendRange[];
  readonly onRange: (range: TimeRange | null) => void;
}

/** That range, and what a control needs to change it. */
export function useTimeRange<Usual extends TrendRange | null>(usual: Usual): RangeControl<TimeRange | Usual> {
  const navigate = useNavigate();
  const isFramed = useFrame() !== null;
  const onRange = useCallback(
    (next: TimeRange | null) => {
      const search = (before: object) => ({ ...before, span: '', ...rangeSearch(next) });
      // Back undoes a zoom, except in a frame, whose history is its host's.
      void navigate({
        to: '.',
        search,
        replace: isFramed || next === null || typeof next === 'string',
        resetScroll: false,
      });
    },
    [navigate, isFramed],
  );
  return {
    range: useChosenRange() ?? usual,
    onRange,
    presets: engineHome() === 'service' ? trendRanges : sampledRanges,
  };
}

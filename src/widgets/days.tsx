import { formatClock, formatDay, formatMoment } from '#text/locale.ts';
import { useNow } from '#ui/use-now.ts';

export const isSameDay = (a: number, b: number) => formatDay(a) === formatDay(b);

/** The time of day, with the date unless it is that of `reference`, which is usually now. */
export function formatWhen(ms: number, reference: number): string {
  return isSameDay(ms, reference) ? formatClock(ms) : formatMoment(ms);
}

interface DayRowProps {
  readonly at: number;
  /** The time of the row above, if there is one. */
  readonly above: number | undefined;
  readonly className?: string;
}

/** In a list of times of day, newest first: the date above the first row of each day but today. */
export function DayRow({ at, above, className = '' }: DayRowProps) {
  if (above === undefined) return <FirstDayRow at={at} className={className} />;
  if (isSameDay(at, above)) return null;
  return <li className={`type-label border-b border-line py-1 text-text-3 ${className}`}>{formatDay(at)}</li>;
}

/** Only the first row follows the clock. */
function FirstDayRow(props: Omit<DayRowProps, 'above'>) {
  return <DayRow {...props} above={useNow()} />;
}

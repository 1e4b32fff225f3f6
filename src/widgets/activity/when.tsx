import { formatClock, formatExact, formatMoment } from '../../ui/locale';
import { useNow } from '../../ui/use-now';
import { isSameDay } from '../days';

/** A time in a table's cell: the time of day, below its date unless that is today. */
export function When({ at }: { readonly at: number }) {
  const isToday = isSameDay(at, useNow());
  return (
    <time dateTime={new Date(at).toISOString()} title={formatExact(at)} className="type-mono block text-text-2">
      {!isToday && <span className="block text-[11px] leading-3 text-text-3">{formatMoment(at).slice(0, 10)}</span>}
      <span className={isToday ? undefined : 'block leading-4'}>{formatClock(at)}</span>
    </time>
  );
}

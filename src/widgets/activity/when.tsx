import { memo } from 'react';
import { formatClock, formatExact, formatMoment } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { isSameDay } from '#widgets/days.tsx';

/** A time in a table's cell: the time of day, below its date unless that is today. */
export function When({ at }: { readonly at: number }) {
  return <Moment at={at} isToday={isSameDay(at, useNow())} />;
}

/** Formatting is slow, and does not follow the clock. */
const Moment = memo(function Moment({ at, isToday }: { readonly at: number; readonly isToday: boolean }) {
  // A change of the time zone renders what is translated.
  useTranslation();
  return (
    <time dateTime={new Date(at).toISOString()} title={formatExact(at)} className="type-mono block text-text-2">
      {!isToday && <span className="block text-[11px] leading-3 text-text-3">{formatMoment(at).slice(0, 10)}</span>}
      <span className={isToday ? undefined : 'block leading-4'}>{formatClock(at)}</span>
    </time>
  );
});

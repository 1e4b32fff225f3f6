import { createContext, useContext, useEffect } from 'react';
import type { ConsumerKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Behind } from '#domain/cluster/trends/behind.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { isStuck } from '#domain/cluster/trends/consumers-behind.ts';
import { formatAge, unknownText } from '#text/format.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';

/** Told of each consumer whose row comes into view. It returns what to call when the row has left. */
export const OnScreenContext = createContext<((consumer: ConsumerKey) => () => void) | null>(null);

/** Less is the time of the messages on their way. */
const noticeable: DurationMs = 1000;

const isExact = ({ least, most }: Behind) => most !== null && most - least < noticeable;

/** Where the bounds differ, the lower one, unless it says nothing. */
export function formatBehind(behind: Behind | null): string {
  if (behind === null) return unknownText;
  const { least, most } = behind;
  if (isExact(behind)) return most === 0 ? '0' : formatAge(least);
  if (least >= noticeable) return `≥\u00a0${formatAge(least)}`;
  return most === null ? unknownText : `≤\u00a0${formatAge(most)}`;
}

/** What {@link formatBehind} leaves open. */
export function explainBehind(t: Translate, behind: Behind | null): string | undefined {
  if (behind === null) return t('trends:behind.unknown');
  if (isExact(behind)) return undefined;
  const { least, most } = behind;
  return most === null
    ? t('trends:behind.atLeast')
    : t('trends:behind.between', { least: formatAge(least), most: formatAge(most) });
}

/** In whole seconds, for ordering a list. */
export function behindRank({ behind }: Pick<ConsumerRow, 'behind'>): number {
  return behind === null || behind.isPassing === true ? 0 : Math.floor(behind.least / noticeable);
}

export function BehindCell({ row }: { readonly row: ConsumerRow }) {
  const { t } = useTranslation();
  const show = useContext(OnScreenContext);
  const { key, behind } = row;
  useEffect(() => show?.(key), [show, key]);
  const isLate = (behind?.least ?? 0) >= noticeable;
  return (
    <span
      data-testid="behind"
      data-value={behind?.least}
      title={explainBehind(t, behind)}
      className={!isLate ? 'text-text-3' : isStuck(row) ? 'type-strong text-warn-ink' : undefined}
    >
      {formatBehind(behind)}
    </span>
  );
}

import type { DurationMs } from '#domain/base/time.ts';
import { useStaleness, useStatus } from '#state/engine/use-engine-state.ts';
import { useLastResponseAt } from '#state/engine/use-last-response.ts';
import { formatAge } from '#text/format.ts';
import { formatExact } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';

/** Data of up to this age is as fresh as polls make it (ms). */
const usualAge: DurationMs = 5000;

/**
 * Shows the connection state and the age of the data. Never shows as live without a model of known age. `isBrief`: shows
 * the age only if it is unusual.
 */
export function Freshness({ isBrief = false }: { readonly isBrief?: boolean }) {
  const { t } = useTranslation();
  const staleness = useStaleness();
  const link = useStatus()?.link ?? 'connecting';
  const now = useNow();
  const asOf = useLastResponseAt();
  const stateLabel = staleness === 'engine' ? t('shell:link.engine') : t(`shell:link.${link}`);
  const age = asOf === null ? t('shell:noData') : t('shell:updated', { age: formatAge(Math.max(now - asOf, 0)) });
  const isFresh = staleness === null && asOf !== null && now - asOf < usualAge;
  return (
    <p
      className="flex items-center gap-x-2 whitespace-nowrap text-text-2 max-sm:type-small"
      data-state={staleness ?? 'live'}
      data-as-of={asOf ?? undefined}
      title={asOf === null ? undefined : formatExact(asOf)}
    >
      <Mark tone={staleness === null && asOf !== null ? 'ok' : staleness === null ? 'busy' : 'unknown'} size={10} />
      <span className="first-letter:uppercase">{stateLabel}</span>
      {!(isBrief && isFresh) && <span className="text-text-3">{age}</span>}
    </p>
  );
}

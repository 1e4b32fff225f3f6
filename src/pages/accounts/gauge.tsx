import type { Count } from '#domain/base/count.ts';
import { fullnessOf, shareOf, type Gauge } from '#domain/cluster/model/account-usage.ts';
import { formatBytes, formatCount, formatShare } from '#text/format.ts';
import { Bar } from '#ui/bar.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';

export type Unit = 'count' | 'bytes';

export function formatAmount(amount: Count | null, unit: Unit): string {
  return unit === 'bytes' ? formatBytes(amount) : formatCount(amount);
}

/** What follows the used amount: `of 10 GiB`, `(no limit)`, `(limit unknown)`. */
export function limitText(t: Translate, { limit }: Gauge, unit: Unit): string {
  if (limit === null || limit === 'unlimited')
    return t(limit === null ? 'accounts:limit.unknown' : 'accounts:limit.none');
  return t('accounts:limit.of', { limit: formatAmount(limit, unit) });
}

/** The class that colours a figure that is near its limit. */
export function inkOf(gauge: Gauge): string | undefined {
  const tone = fullnessOf(shareOf(gauge));
  return tone === null ? undefined : toneText[tone];
}

/** Nothing unless the share is known, because an empty bar would read as room to spare. */
export function GaugeBar({ gauge, reserved }: { readonly gauge: Gauge; readonly reserved?: Gauge | undefined }) {
  const { t } = useTranslation();
  const share = shareOf(gauge);
  if (share === null) return null;
  return (
    <Bar
      label={t('accounts:limit.share', { share: formatShare(share) })}
      used={share}
      reserved={reserved ? shareOf(reserved) : null}
      limit={1}
      tone={fullnessOf(share)}
    />
  );
}

import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { markWithBacklog } from '#domain/cluster/trends/consumers-behind.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';

/** The mark beside a consumer's name, in lists and on its page. */
export function ConsumerMark({ row, size = 12 }: { readonly row: ConsumerRow; readonly size?: number }) {
  const { t } = useTranslation();
  const tone = markWithBacklog(row);
  const label = tone === row.mark ? t(`trends:consumers.state.${row.state}`) : t('trends:consumers.behind');
  return <Mark tone={tone} size={size} label={label} />;
}

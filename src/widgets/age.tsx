import { formatAge } from '#text/format.ts';
import { formatExact } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';

/**
 * Shows the ticking time since `at` (browser time, ms since 1970), with the exact time on hover. Set `ago` where it
 * stands alone: "14 s ago".
 */
export function Age({ at, ago = false }: { readonly at: number; readonly ago?: boolean }) {
  const { t } = useTranslation();
  const age = formatAge(Math.max(useNow() - at, 0));
  return (
    <time dateTime={new Date(at).toISOString()} title={formatExact(at)}>
      {ago ? t('model:ago', { age }) : age}
    </time>
  );
}

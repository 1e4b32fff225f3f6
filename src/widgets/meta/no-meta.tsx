import type { Summary } from '#domain/cluster/model/summary.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Shown when there is no meta group. A standalone server needs none. */
export function NoMeta({ alone }: Pick<Summary, 'alone'>) {
  const { t } = useTranslation();
  if (alone.length === 0) return <EmptyState title={t('meta:none')}>{t('meta:noneBody')}</EmptyState>;
  const servers = formatList(alone.map(literal));
  return (
    <EmptyState title={t('meta:single', { count: alone.length })}>
      {t('meta:singleBody', { count: alone.length, servers })}
    </EmptyState>
  );
}

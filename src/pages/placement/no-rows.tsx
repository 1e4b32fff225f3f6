import { useCluster } from '../../state/use-rows';
import { useTranslation } from '../../ui/translate';
import { Button } from '../../ui/button';
import { EmptyState } from '../../ui/empty-state';
import type { SetSearch } from './placement-search';

/** Empty state for when there are no rows or none match the filter. */
export function NoRows({ filtered, set }: { readonly filtered: boolean; readonly set: SetSearch }) {
  const { t } = useTranslation();
  const cluster = useCluster();
  if (cluster !== null && cluster.summary.reading !== null) return <EmptyState title={t('model:reading.none')} />;
  if (!filtered) return <EmptyState title={t('placement:none')}>{t('placement:noneBody')}</EmptyState>;
  return (
    <EmptyState
      title={t('placement:noneFiltered')}
      action={<Button onClick={() => set({ filter: '', show: '' })}>{t('placement:clear')}</Button>}
    />
  );
}

import { useTranslation } from '#ui/translate.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import type { SetSearch } from './placement-search.ts';
import type { Placement } from './use-placement.ts';

/** Empty state for when there are no rows or none match the filter. */
export function NoRows({ placement, set }: { readonly placement: Placement; readonly set: SetSearch }) {
  const { t } = useTranslation();
  if (placement.isReading) return <EmptyState title={t('model:reading.none')} />;
  if (placement.rows.length === 0)
    return <EmptyState title={t('placement:none')}>{t('placement:noneBody')}</EmptyState>;
  return (
    <EmptyState
      title={t('placement:noneFiltered')}
      action={<Button onClick={() => set({ filter: '', show: '' })}>{t('placement:clear')}</Button>}
    />
  );
}

import { lazy, Suspense } from 'react';
import * as v from 'valibot';
import { useMay } from '#state/sign-in/use-person.ts';
import { searchText, usePageSearch } from '#state/use-page-search.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

const SpreadDialog = lazy(async () => ({ default: (await import('./spread-dialog.tsx')).SpreadDialog }));

const search = v.object({ open: searchText('') });

/** Its dialog has an address, so that a reload and the palette lead to it. */
export function SpreadButton() {
  const { t } = useTranslation();
  const [{ open }, set] = usePageSearch(search);
  if (!useMay('spreadReplicas')) return null;
  return (
    <>
      <Button onClick={() => set({ open: 'spread' })}>{t('spread:open')}</Button>
      <Suspense>{open === 'spread' && <SpreadDialog onClose={() => set({ open: '' })} />}</Suspense>
    </>
  );
}

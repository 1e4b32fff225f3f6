import { reloadWithInput } from '#state/stored/kept-input.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from './banner.tsx';

/** Shown while the page and the engine are from different builds. */
export function NewVersionBanner() {
  const { t } = useTranslation();
  return (
    <Banner
      tone="warn"
      title={t('shell:banner.wrongBuild')}
      body={t('shell:banner.wrongBuildBody')}
      action={<Button onClick={reloadWithInput}>{t('shell:banner.reload')}</Button>}
    />
  );
}

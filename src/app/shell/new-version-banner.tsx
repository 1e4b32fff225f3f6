import { reloadWithInput } from '../../state/stored/kept-input';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { Banner } from './banner';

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

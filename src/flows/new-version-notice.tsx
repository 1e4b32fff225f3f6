import { reloadWithInput } from '../state/kept-input';
import { useEngineState } from '../state/use-engine-state';
import { Button } from '../ui/button';
import { Notice } from '../ui/notice';
import { useTranslation } from '../ui/translate';

/** Offers the reload where the banner is out of reach: before the first screen, or behind a dialog that holds input. */
export function NewVersionNotice() {
  const { t } = useTranslation();
  if (!useEngineState().wrongBuild) return null;
  return (
    <Notice
      tone="warn"
      announce
      title={t('shell:banner.wrongBuild')}
      actions={<Button onClick={reloadWithInput}>{t('shell:banner.reload')}</Button>}
    >
      {t('shell:banner.wrongBuildBody')}
    </Notice>
  );
}

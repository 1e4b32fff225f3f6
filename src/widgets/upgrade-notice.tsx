import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Says that Conclave has been upgraded, and offers a reload. */
export function UpgradeNotice({ onReload }: { readonly onReload: () => void }) {
  const { t } = useTranslation();
  return (
    <Notice
      tone="warn"
      announce
      title={t('shell:banner.wrongBuild')}
      actions={<Button onClick={onReload}>{t('shell:banner.reload')}</Button>}
    >
      {t('shell:banner.wrongBuildBody')}
    </Notice>
  );
}

import type { InterruptPrompt } from '#state/actions/work-in-progress.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Lists the tasks that would be interrupted and what happens to each. */
export function LeavingDialog({ works, answer }: InterruptPrompt) {
  const { t } = useTranslation();
  return (
    <Dialog
      title={t('client:leaving.title')}
      closeLabel={t('ui:close')}
      onClose={() => answer(false)}
      actions={
        <>
          <Button onClick={() => answer(false)}>{t('client:leaving.stay')}</Button>
          <Button look="danger" onClick={() => answer(true)}>
            {t('client:leaving.end')}
          </Button>
        </>
      }
    >
      <ul className="flex flex-col gap-2" data-testid="leaving">
        {works.map(({ kind, name }, index) => (
          <li key={index} className="wrap-anywhere">
            {t(`client:leaving.${kind}`, { name: fullName(name) })}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

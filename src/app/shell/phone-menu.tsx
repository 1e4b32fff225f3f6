import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { useTranslation } from '../../ui/translate';
import { SessionPanel } from './session-panel';

/** Phone drawer with the controls that the sidebar and top bar hold on wider screens. */
export function PhoneMenu({ onClose, onJump }: { readonly onClose: () => void; readonly onJump: () => void }) {
  const { t } = useTranslation();
  return (
    <Dialog title={t('shell:product')} closeLabel={t('ui:close')} onClose={onClose} place="drawer">
      <div className="flex flex-col gap-6">
        <SessionPanel />
        <Button onClick={onJump}>{t('shell:palette.title')}</Button>
      </div>
    </Dialog>
  );
}

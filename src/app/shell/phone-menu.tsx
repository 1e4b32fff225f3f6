import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';
import { NavList } from './navigation.tsx';
import { useScreens } from './use-screens.ts';
import { UserMenu } from './user-menu.tsx';

export interface PhoneMenuProps {
  readonly cluster: string;
  readonly onClose: () => void;
  readonly onJump: () => void;
  readonly onViews: () => void;
}

/** Phone drawer with the screens that have no tab, and the controls of the sidebar and the top bar. */
export function PhoneMenu({ cluster, onClose, onJump, onViews }: PhoneMenuProps) {
  const { t } = useTranslation();
  const { groups: offered, phoneTabs } = useScreens();
  const groups = offered
    .map((group) => group.filter(({ screen }) => phoneTabs.every((tab) => tab.screen !== screen)))
    .filter((group) => group.length > 0);
  return (
    <Dialog title={t('shell:more')} closeLabel={t('ui:close')} onClose={onClose} place="drawer">
      <div className="-mx-4 -mt-4 mb-4 border-b border-line">
        <NavList label={t('shell:moreScreens')} cluster={cluster} groups={groups} rowClass="h-11" onFollow={onClose} />
      </div>
      <div className="flex flex-col gap-4">
        <Button onClick={onJump}>{t('shell:jump')}</Button>
        <Button onClick={onViews}>{t('shell:views')}</Button>
        <UserMenu />
      </div>
    </Dialog>
  );
}

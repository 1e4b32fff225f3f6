import { useState } from 'react';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useListEdit } from './use-list-edit.tsx';

type Replaced = Readonly<Record<'gone' | 'changed' | 'added', number>>;

/** The first save takes one click. A later one asks first, because it forgets what is missing. */
export function SaveExpected({ replaces }: { readonly replaces: Replaced | null }) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  if (replaces === null) return <FirstSave />;
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t('expected:saveAgain.start')}</Button>
      {isOpen && <SaveAgain replaces={replaces} onClose={() => setOpen(false)} />}
    </>
  );
}

function FirstSave() {
  const { t } = useTranslation();
  const { run, busy, notice } = useListEdit();
  return (
    <div className="flex flex-col items-start gap-3">
      <Button look="primary" refused={busy} onClick={() => void run({ kind: 'save' })}>
        {busy ?? t('expected:save')}
      </Button>
      {notice}
    </div>
  );
}

function SaveAgain({ replaces, onClose }: { readonly replaces: Replaced; readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { run, busy, notice } = useListEdit();
  const save = async () => {
    if (await run({ kind: 'save' })) onClose();
  };
  return (
    <Dialog
      title={t('expected:saveAgain.title')}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('actions:cancel')}</Button>
          <Button look={replaces.gone > 0 ? 'danger' : 'primary'} refused={busy} onClick={() => void save()}>
            {busy ?? t('expected:saveAgain.confirm')}
          </Button>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        <p>{t('expected:saveAgain.body')}</p>
        {(['gone', 'changed', 'added'] as const).map(
          (what) =>
            replaces[what] > 0 && <p key={what}>{t(`expected:saveAgain.${what}`, { count: replaces[what] })}</p>,
        )}
        {notice}
      </div>
    </Dialog>
  );
}

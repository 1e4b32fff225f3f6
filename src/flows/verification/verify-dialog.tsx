import { defaultReadRate } from '#domain/runs/verification.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Verifier, type VerifierProps } from './verifier.tsx';

export function VerifyDialog({ onClose, ...order }: VerifierProps & { readonly onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <Dialog
      place="drawer"
      title={t('verify:title')}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('actions:close')}</Button>}
    >
      <div className="flex flex-col gap-4">
        <p>{t('verify:lead', { rate: defaultReadRate })}</p>
        <Verifier {...order} />
      </div>
    </Dialog>
  );
}

import type { StreamKey } from '../../domain/base/ids';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { useOpenCommand } from '../open-command';

export function VerifyButton({ streams }: { readonly streams: readonly StreamKey[] }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ verify: streams })}>{t('verify:open')}</Button>;
}

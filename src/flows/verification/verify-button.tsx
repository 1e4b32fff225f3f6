import type { StreamKey } from '#domain/base/ids.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';

export function VerifyButton({ streams }: { readonly streams: readonly StreamKey[] }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ verify: streams })}>{t('verify:open')}</Button>;
}

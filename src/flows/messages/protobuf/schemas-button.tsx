import type { AccountId } from '#domain/base/ids.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
export function SchemasButton({ account }: { readonly account: AccountId }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ schemas: account })}>{t('protobuf:openOfAccount')}</Button>;
}

import { Button } from '../../../ui/button';
import { useOpenCommand } from '../../open-command';
import { useTranslation } from '../../../ui/translate';
import type { AccountId } from '../../../domain/base/ids';
export function SchemasButton({ account }: { readonly account: AccountId }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ schemas: account })}>{t('protobuf:openOfAccount')}</Button>;
}

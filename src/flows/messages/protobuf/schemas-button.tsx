import type { AccountId } from '../../../domain/base/ids';
import { Button } from '../../../ui/button';
import { useTranslation } from '../../../ui/translate';
import { useOpenCommand } from '../../open-command';
export function SchemasButton({ account }: { readonly account: AccountId }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ schemas: account })}>{t('protobuf:openOfAccount')}</Button>;
}

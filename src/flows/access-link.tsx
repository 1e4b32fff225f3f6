import type { AccountId } from '../domain/base/ids';
import { useAccountNames } from '../state/account/use-account-names';
import { useTenant } from '../state/sign-in/use-tenant';
import { useClusterKey } from '../state/use-page-search';
import { paths } from '../text/paths';
import { ButtonLink } from '../ui/button';
import { useTranslation } from '../ui/translate';
import { nameInWidth } from '../widgets/text-width';

/** Leads to where access to an account is set up. A tenant has no such page, and is told whom to ask. */
export function AccessLink({ account }: { readonly account: AccountId }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const name = useAccountNames()(account);
  if (useTenant() !== null) return <p className="text-text-2">{t('rights:askForAccess')}</p>;
  return (
    <ButtonLink href={paths.access(cluster, { account })}>
      {t('actions:giveAccess', { account: nameInWidth(name, 24) })}
    </ButtonLink>
  );
}

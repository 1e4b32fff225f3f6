import type { FoundSystem } from '#domain/streaming/system/system.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useTranslation } from '#ui/translate.ts';
import { nameText } from './names.ts';

/** The systems whose servers are clients of this cluster, and the account that a user has to be in. */
export function FoundSystems({ found }: { readonly found: readonly FoundSystem[] }) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  return found.map(({ clusterId, account }) => (
    <p key={`${account ?? ''} ${clusterId}`} className="text-text-2">
      {account === null
        ? t('streaming:found', { id: nameText(clusterId) })
        : t('streaming:foundInAccount', { id: nameText(clusterId), account: nameText(nameOf(account)) })}
    </p>
  ));
}

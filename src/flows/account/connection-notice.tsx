import type { AccountId } from '#domain/base/ids.ts';
import type { OwnConnectionState } from '#state/account/use-access.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { literal } from '#text/literal.ts';
import { AccountSignIn } from '#flows/access/account-sign-in.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

export interface ConnectionNoticeProps {
  readonly account: AccountId;
  readonly name: string;
  readonly own: OwnConnectionState;
  /** For a page that works in part without the connection: what is missing, and what that means. */
  readonly partial?: { readonly title: string; readonly body: string };
}

/**
 * Explains that the account needs its own connection and offers the sign-in. Renders nothing while connected.
 */
export function ConnectionNotice({ account, name, own, partial }: ConnectionNoticeProps) {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  if (own === 'live' || own === 'unknown') return null;
  const values = { account: literal(name) };
  const missing = own === 'none' ? partial : undefined;
  if (isTenant)
    return (
      <Notice tone="warn" title={own === 'none' ? t('rights:noConnection') : t('client:connection.down', values)}>
        {t(own === 'none' ? 'rights:askForAccess' : 'client:connection.downBody')}
      </Notice>
    );
  return (
    <div data-testid="needs-connection">
      <Notice
        tone={missing ? 'unknown' : 'warn'}
        title={missing?.title ?? t(`client:connection.${own}`, values)}
        actions={<AccountSignIn account={account} />}
      >
        {missing?.body ?? t(own === 'none' ? 'client:connection.noneBody' : 'client:connection.downBody')}
      </Notice>
    </div>
  );
}

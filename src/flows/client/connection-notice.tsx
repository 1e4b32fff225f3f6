import type { AccountId } from '../../domain/base/ids';
import type { OwnConnectionState } from '../../state/account/use-access';
import { useMay } from '../../state/sign-in/use-person';
import { useTenant } from '../../state/sign-in/use-tenant';
import { useClusterKey } from '../../state/use-page-search';
import { literal } from '../../text/literal';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';

export interface ConnectionNoticeProps {
  readonly account: AccountId;
  readonly name: string;
  readonly own: OwnConnectionState;
  /** For a page that works in part without the connection: what is missing, and what that means. */
  readonly partial?: { readonly title: string; readonly body: string };
}

/**
 * Explains that the account needs its own connection and links to where one is added. Renders nothing while connected.
 */
export function ConnectionNotice({ account, name, own, partial }: ConnectionNoticeProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const mayConnect = useMay('connectAccount');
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
    <Notice
      tone={missing ? 'unknown' : 'warn'}
      title={
        missing?.title ??
        t(own === 'none' && !mayConnect ? 'client:connection.ask' : `client:connection.${own}`, values)
      }
      actions={
        <ButtonLink href={paths.access(cluster, { account })} data-testid="needs-connection">
          {own === 'none' && mayConnect ? t('client:connection.open', values) : t('client:connection.view')}
        </ButtonLink>
      }
    >
      {missing?.body ?? t(own === 'none' ? 'client:connection.noneBody' : 'client:connection.downBody')}
    </Notice>
  );
}

import type { AccountQueryFailure } from '../../domain/account/queries';
import type { AccountId } from '../../domain/base/ids';
import type { OpError } from '../../domain/session/access/errors';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';
import { AccountSignIn } from '../access/account-sign-in';
import { isAccessFailure } from '../blocked';
import { failureReasonText } from './failure-reason';

interface UnreadNoticeProps {
  readonly failure: AccountQueryFailure | OpError;
  readonly account: AccountId;
}

/** Why a wizard cannot read the configuration that it works on. */
export function UnreadNotice({ failure, account }: UnreadNoticeProps) {
  const { t } = useTranslation();
  return (
    <Notice
      tone="unknown"
      title={t('wizard:unread')}
      actions={isAccessFailure(failure) && <AccountSignIn account={account} alternative="import" />}
    >
      {failureReasonText(t, failure)}
    </Notice>
  );
}

import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountSignIn } from '#flows/access/account-sign-in.tsx';
import { isAccessFailure } from '#flows/blocked.ts';
import { failureReasonText } from './failure-reason.ts';

interface UnreadNoticeProps {
  readonly failure: AccountQueryError | OpError;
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

import type { AccountId } from '#domain/base/ids.ts';
import { UnreadNotice } from '#flows/wizard/unread-notice.tsx';
import { useLayoutEffect, type ReactNode } from 'react';
import type { AccountQueries, AccountQueryName } from '#contract/contract.ts';
import { useAccountQueryWithLast } from '#state/account/use-account-query.ts';
import { formatClock } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { failureReasonText } from '#flows/wizard/failure-reason.ts';

interface RefetchConfigProps<Name extends AccountQueryName> {
  readonly ask: Name;
  readonly args: AccountQueries[Name]['args'];
  readonly account: AccountId;
  /** May be called on every render, so it must be idempotent. */
  readonly onFetched: (found: AccountQueries[Name]['value']) => void;
  readonly children: ReactNode;
}

/** In ms. Matches how often the plan is refreshed. */
const refreshIntervalMs = 2_000;

/**
 * Keeps refetching the current configuration so that the review is compared with it. Shows the children only after the
 * first fetch.
 */
export function RefetchConfig<Name extends AccountQueryName>({
  ask,
  args,
  account,
  onFetched,
  children,
}: RefetchConfigProps<Name>) {
  const { t } = useTranslation();
  const { answer, told: lastResult } = useAccountQueryWithLast(ask, args, { every: refreshIntervalMs });
  useLayoutEffect(() => {
    if (lastResult !== null) onFetched(lastResult.value);
  }, [lastResult, onFetched]);
  const reason = answer === null || answer.ok ? null : failureReasonText(t, answer.error);
  if (lastResult === null)
    return answer === null || answer.ok ? (
      <Skeleton label={t('wizard:loading')} lines={8} />
    ) : (
      <UnreadNotice failure={answer.error} account={account} />
    );
  return (
    <>
      {reason !== null && (
        <Notice tone="unknown" title={t('wizard:merge.stale', { time: formatClock(lastResult.at) })}>
          {reason}
        </Notice>
      )}
      {children}
    </>
  );
}

import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import type { Polled } from '#domain/cluster/model/server-poll.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PollNotices } from '#widgets/poll-notices.tsx';

/** What the figures of the accounts lack. */
export function AccountNotices({ poll }: { readonly poll: Polled<AccountList> }) {
  const { t } = useTranslation();
  const failure = poll.value?.trafficFailure ?? null;
  return (
    <>
      <PollNotices poll={poll} />
      {failure !== null && (
        <Notice tone="unknown" title={t('accounts:traffic.title')}>
          {t(`accounts:traffic.${failure}`)}
        </Notice>
      )}
    </>
  );
}

/** Shown until a poll has succeeded. */
export function NoAccountsYet({ failure }: Pick<Polled<AccountList>, 'failure'>) {
  const { t } = useTranslation();
  if (failure === null) return <Skeleton label={t('model:loading')} lines={6} />;
  return <EmptyState title={t('accounts:failure.title')}>{t(`accounts:failure.${failure}`)}</EmptyState>;
}

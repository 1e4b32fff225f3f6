import { useEffect, useState, type ReactNode } from 'react';
import type { AccountQueries, AccountQueryName } from '#contract/contract.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { UnreadNotice } from './unread-notice.tsx';

interface WithInitialDataProps<Name extends AccountQueryName> extends Omit<AskProps<Name>, 'onFound'> {
  readonly title: string;
  readonly children: (found: AccountQueries[Name]['value']) => ReactNode;
}

/** Fetches a form's initial data once, so that later responses never overwrite the user's input. */
export function WithInitialData<Name extends AccountQueryName>({
  title,
  children,
  ...asked
}: WithInitialDataProps<Name>) {
  const [first, setFirst] = useState<{ readonly found: AccountQueries[Name]['value'] } | null>(null);
  if (first !== null) return children(first.found);
  return (
    <Page title={title}>
      <Ask {...asked} onFound={(found) => setFirst({ found })} />
    </Page>
  );
}

interface AskProps<Name extends AccountQueryName> {
  readonly ask: Name;
  readonly args: AccountQueries[Name]['args'];
  readonly account: AccountId;
  readonly onFound: (found: AccountQueries[Name]['value']) => void;
}

/** Retry interval until there is a response, in ms. */
const retryIntervalMs = 3_000;

function Ask<Name extends AccountQueryName>({ ask, args, account, onFound }: AskProps<Name>) {
  const { t } = useTranslation();
  const result = useAccountQuery(ask, args, { every: retryIntervalMs });
  useEffect(() => {
    if (result?.ok === true) onFound(result.value);
  }, [result, onFound]);
  if (result === null || result.ok) return <Skeleton label={t('wizard:loading')} lines={8} />;
  return <UnreadNotice failure={result.error} account={account} />;
}

import { useEffect, useState } from 'react';
import * as v from 'valibot';
import { accountId } from '#domain/base/ids.ts';
import type { AccountReachability } from '#domain/session/access/account-route.ts';
import { useAccountAccess, useOwnConnection } from '#state/account/use-access.ts';
import { useSubjectWatch } from '#state/live-subjects/use-subject-watch.ts';
import { subjectTools, useSubjectTools, type SubjectTool } from '#state/live-subjects/use-tools.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { RequestPart } from './request-part.tsx';
import type { SubjectTarget } from './target-fields.tsx';
import { TracePart } from './trace-part.tsx';
import { useFirstField } from './use-first-field.ts';
import { useLikelyAccount } from './use-likely-account.ts';
import { useRequests } from './use-requests.ts';
import { WatchPart } from './watch-part.tsx';

const schema = v.object({
  tool: searchChoice(subjectTools),
  account: searchText(''),
  subject: searchText(''),
  message: searchText(''),
});

/** Watches a subject, sends it a request, or traces it. Opening its address does none of them. */
export function LiveSubjectsScreen() {
  const { t } = useTranslation();
  const [search] = usePageSearch(schema);
  const accounts = useAccountAccess()?.accounts;
  const tools = useSubjectTools();
  const tool = tools.includes(search.tool) ? search.tool : tools[0];
  return (
    <Page fill={tool === 'watch'} title={t('live-subjects:title')} lead={tool && t(`live-subjects:${tool}.lead`)}>
      {accounts === undefined || tool === undefined ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <Tools tool={tool} accounts={accounts} />
      )}
    </Page>
  );
}

interface ToolsProps {
  readonly tool: SubjectTool;
  readonly accounts: readonly AccountReachability[];
}

/** Holds the watch and the requests, so that both last while another tab is shown. */
function Tools({ tool, accounts }: ToolsProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const tools = useSubjectTools();
  const [search, set] = usePageSearch(schema);
  const [typed, setTyped] = useState({ over: search.subject, text: search.subject });
  if (typed.over !== search.subject) setTyped({ over: search.subject, text: search.subject });
  const account = accountId(search.account);
  const { own, name } = useOwnConnection(account);
  const watching = useSubjectWatch();
  const requests = useRequests();
  const container = useFirstField(account !== '');
  if (account === '') return <AccountGuess accounts={accounts} />;

  const subject = typed.text.trim();
  const target: SubjectTarget = {
    account,
    accounts,
    subject,
    typed: typed.text,
    isConnected: own === 'live',
    onAccount: (chosen) => set({ account: chosen }),
    onType: (text) => setTyped({ ...typed, text }),
    onUse: () => set({ subject, message: '' }),
  };
  const tabs = tools.map((id) => ({
    id,
    label: t(`live-subjects:${id}.tab`),
    meta: id === 'watch' && watching.isRunning ? t('live-subjects:watch.isOn') : undefined,
    href: paths.liveSubject(cluster, { tool: id, account, subject }),
  }));
  return (
    <div ref={container} className="contents">
      <LinkTabs label={t('live-subjects:title')} tabs={tabs} current={tool} />
      <ConnectionNotice account={account} name={name} own={own} />
      {tool === 'watch' && (
        <WatchPart
          target={target}
          control={watching}
          selected={search.message === '' ? null : Number(search.message)}
          href={(message) => paths.liveSubject(cluster, { ...search, message })}
          onSelect={(number) => set({ message: number === null ? '' : String(number) })}
        />
      )}
      {tool === 'request' && (
        <RequestPart
          target={target}
          requests={requests}
          watched={watching.isRunning ? watching.watch?.args : undefined}
        />
      )}
      {tool === 'trace' && <TracePart target={target} />}
    </div>
  );
}

/** Writes an account into the address, so that it cannot change while a request is being typed. */
function AccountGuess({ accounts }: Pick<ToolsProps, 'accounts'>) {
  const { t } = useTranslation();
  const [{ subject }, set] = usePageSearch(schema);
  const account = useLikelyAccount(accounts, subject);
  useEffect(() => {
    if (account !== null) set({ account });
  }, [account, set]);
  if (accounts.length > 0) return <Skeleton label={t('ui:loading')} lines={4} />;
  return <EmptyState title={t('live-subjects:noAccount')}>{t('live-subjects:noAccountBody')}</EmptyState>;
}

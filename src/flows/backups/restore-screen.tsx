import * as v from 'valibot';
import { restoredStream, unfinishedRestores } from '#domain/backups/restore-leftovers.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { AccountChoice, hasPlaceChoice } from '#flows/wizard/stream/account-choice.tsx';
import { usePlaceSearch } from '#flows/wizard/use-place-search.ts';
import { ChosenBackup } from './chosen-backup.tsx';
import { RestoreProgress } from './restore-progress.tsx';
import { UnfinishedRestores } from './unfinished-restores.tsx';

const text = v.fallback(v.pipe(v.string(), v.maxLength(1_000)), '');
/** `again`: the audit entry of an interrupted restore to retry. */
const search = v.object({ account: text, domain: text, again: text });

/** Restores a stream from a backup: `/c/$cluster/restore?account=…`. */
export function RestoreScreen() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [{ account, domain, again }, set] = usePlaceSearch(search);
  const before = unfinishedRestores(useRows('audit').rows).find(({ id }) => id === again)?.command ?? null;
  const job = useJob('restore', `${account}\n${domain}`);
  const { own, name } = useOwnConnection(accountId(account));
  const isIdle = job.view.state === 'idle';
  if (cluster === null) return null;
  const place = { account: accountId(account), domain: domainName(domain) };
  return (
    <Page title={t('restore:title')} lead={t('restore:lead')}>
      <div className="flex max-w-[60rem] flex-col gap-4" data-testid="restore">
        {isIdle && hasPlaceChoice(cluster) && (
          <Panel title={t('restore:account')}>
            <AccountChoice cluster={cluster} account={account} domain={domain} onChoose={set} />
          </Panel>
        )}
        {account === '' ? (
          <EmptyState title={t('restore:chooseAccount')}>{t('restore:chooseAccountBody')}</EmptyState>
        ) : (
          <>
            <ConnectionNotice account={place.account} name={name} own={own} />
            {/* The selection stays mounted while sending, so that a retry can reuse it. */}
            <div hidden={!isIdle} className="flex flex-col gap-4">
              {before !== null && <UnfinishedRestores stream={restoredStream(before)} isAgain />}
              <ChosenBackup
                place={place}
                before={before}
                onOther={() => set({ again: '' })}
                isShown={isIdle}
                canSend={own === 'live'}
                onStart={(args) => job.start({ kind: 'restore', args })}
              />
            </div>
            <RestoreProgress job={job} />
          </>
        )}
      </div>
    </Page>
  );
}

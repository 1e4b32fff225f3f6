import * as v from 'valibot';
import { accountId, streamKey, domainName, streamName, consumerKey, consumerName } from '#domain/base/ids.ts';
import { useAdvisoryCoverage } from '#state/cluster/use-activity.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { searchText, usePageSearch } from '#state/use-page-search.ts';
import { Button } from '#ui/button.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountFilter } from '#widgets/account-filter.tsx';
import { describeServiceRefusal } from '#widgets/service-refusal.ts';
import { PlaceLink } from './failure-columns.tsx';
import { coverageStateOf, FailureCoverage } from './failure-coverage.tsx';
import { FailureList } from './failure-list.tsx';
import { KeepingNotes } from './keeping-notes.tsx';
import { type FailureScope, useFailureView } from './use-failure-view.ts';

const search = v.object({
  account: searchText(''),
  domain: searchText(''),
  stream: searchText(''),
  consumer: searchText(''),
  run: searchText(''),
});

function scopeOf({ account, domain, stream, consumer, run }: v.InferOutput<typeof search>): FailureScope {
  if (run !== '') return { run };
  if (account === '') return {};
  const ofAccount = { account: accountId(account) };
  if (stream === '') return ofAccount;
  const key = streamKey(domainName(domain), ofAccount.account, streamName(stream));
  return { ...ofAccount, stream: key, consumer: consumer === '' ? null : consumerKey(key, consumerName(consumer)) };
}

/** Lists the failed messages of the cluster, of an account, a stream or a consumer, or the messages of one run. */
export function FailuresPage() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [address, set] = usePageSearch(search);
  const scope = scopeOf(address);
  const chooseAccount = (account: string) => set({ account, domain: '', stream: '', consumer: '', run: '' });
  return (
    <Page
      fill
      title={t(scope.run ? 'failures:ofRun' : 'failures:title')}
      lead={
        scope.stream ? (
          <PlaceLink stream={scope.stream} consumer={scope.consumer ?? null} />
        ) : (
          t(scope.run ? 'failures:runLead' : 'failures:lead')
        )
      }
      actions={
        scope.run || scope.stream ? (
          <Button onClick={() => chooseAccount('')}>{t('failures:ofAll')}</Button>
        ) : (
          <AccountFilter cluster={cluster} value={address.account} onValue={chooseAccount} />
        )
      }
    >
      <Listed key={JSON.stringify(scope)} scope={scope} />
    </Page>
  );
}

function Listed({ scope }: { readonly scope: FailureScope }) {
  const { t } = useTranslation();
  const view = useFailureView(scope);
  const coverage = useAdvisoryCoverage().filter(({ account }) => (scope.account ?? account) === account);
  const { listing, error } = view;
  const isCovered = Boolean(scope.run) || coverageStateOf(coverage) === 'received';
  return (
    <>
      {error !== null && <Notice tone="unknown" title={describeServiceRefusal(t, error) ?? t('failures:notRenewed')} />}
      <div className="flex min-h-80 flex-1 flex-col bleed">
        {listing === null ? (
          error === null && <TableSkeleton label={t('model:loading')} lines={12} />
        ) : (
          <FailureList view={view} listing={listing} isCovered={isCovered} isWhole />
        )}
      </div>
      {!scope.run && (
        <div className="flex shrink-0 flex-col gap-2">
          {listing !== null && <KeepingNotes listing={listing} also={scope.stream ?? null} />}
          <FailureCoverage coverage={coverage} listing={listing} />
        </div>
      )}
    </>
  );
}

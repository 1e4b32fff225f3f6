import { RefreshCw } from 'lucide-react';
import { useMemo, useState } from 'react';
import { isSubject } from '#domain/base/subjects.ts';
import type { AccountModel } from '#domain/cluster/model/cluster-model.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { handOverTerms, useAccountTerms } from '#state/messages/search-terms.ts';
import { usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { IconButton } from '#ui/button.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Select } from '#ui/field.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FilterBar } from '#flows/messages/filter-bar.tsx';
import type { Filter } from '#flows/messages/filters.ts';
import { positionOf } from '#flows/messages/position.ts';
import { soughtOf, termsKey } from '#flows/messages/search-task.ts';
import { ListPane, SplitView } from '#flows/messages/split-view.tsx';
import { AccountRun } from './account-run.tsx';
import { accountSearch, noneOpen } from './search-params.ts';

/** Searches all streams of an account, so that an order can be followed from one to the next. */
export function SearchScreen() {
  const { t } = useTranslation();
  const [search, set] = usePageSearch(accountSearch);
  const accounts = useCluster()?.accounts;
  const account = accounts?.find(({ id }) => id === search.account || (search.account === '' && accounts.length === 1));
  const options = (accounts ?? []).map(({ id, name }) => ({ value: String(id), label: literal(name) }));
  const choice = (
    <Select
      label={t('streams:account')}
      labelHidden={account !== undefined}
      value={String(account?.id ?? '')}
      options={account === undefined ? [{ value: '', label: t('messages:all.noAccount') }, ...options] : options}
      onValue={(id) => set({ account: id, ...noneOpen })}
    />
  );
  return (
    <Page
      fill
      title={t('shell:nav.search')}
      lead={t('messages:all.lead')}
      actions={account !== undefined && options.length > 1 && choice}
    >
      {account !== undefined ? (
        <SearchOf key={account.id} account={account} />
      ) : accounts === undefined ? (
        <TableSkeleton label={t('ui:loading')} lines={10} />
      ) : (
        <div className="max-w-72">{choice}</div>
      )}
    </Page>
  );
}

function SearchOf({ account }: { readonly account: AccountModel }) {
  const { t } = useTranslation();
  const [search, set] = usePageSearch(accountSearch);
  const terms = useAccountTerms();
  const [rounds, setRounds] = useState(0);
  const again = () => setRounds(rounds + 1);
  const all = useStreams();
  const streams = useMemo(() => all.rows.filter((stream) => stream.account === account.id), [all.rows, account.id]);
  // Streams come and go during a search, which must not start it again.
  const [isListed, setListed] = useState(false);
  if (!isListed && all.loaded && !all.isReading) setListed(true);
  const { subject, first, last } = search;
  const change = (kind: Filter['kind'], filter?: Filter) => {
    if (kind === 'text' || kind === 'field') handOverTerms({ ...terms, [kind]: filter });
    set({ ...noneOpen, ...(kind !== 'text' && kind !== 'field' && { [kind]: filter?.text ?? '' }) });
  };
  const filters = [
    { kind: 'subject', text: subject } as const,
    ...[terms.text, terms.field].filter((term) => term !== undefined),
    ...(['first', 'last'] as const).map((kind) => ({ kind, text: search[kind] })),
  ].filter(({ text }) => text !== '');
  const isBadEnd = [first, last].some((end) => end !== '' && positionOf(end, 0)?.kind !== 'time');
  const fault = subject !== '' && !isSubject(subject) ? 'badSubject' : isBadEnd ? 'all.badTime' : null;
  const sought = soughtOf(terms);
  const bar = (
    <div className="flex items-center gap-1.5">
      <FilterBar
        account={account.id}
        subjects={streams.flatMap(({ config }) => config?.subjects ?? [])}
        held="several"
        start="first"
        filters={filters}
        onFilter={(filter) => change(filter.kind, filter)}
        onRemove={change}
      />
      <IconButton label={t('messages:refresh')} onClick={again}>
        <RefreshCw size={14} aria-hidden />
      </IconButton>
    </div>
  );
  return (
    <SplitView bar={bar}>
      {fault === null && sought !== undefined && isListed ? (
        <AccountRun
          key={[subject, first, last, termsKey(terms), rounds].join('\n')}
          {...{ streams, sought, terms, search, set }}
          account={account.id}
          areAllListed={account.streams === 'complete'}
          onAgain={again}
        />
      ) : (
        <ListPane>
          {fault !== null ? (
            <EmptyState title={t(`messages:${fault}`)}>{t(`messages:${fault}Body`)}</EmptyState>
          ) : sought === undefined ? (
            <EmptyState title={t('messages:all.start')}>{t('messages:all.startBody')}</EmptyState>
          ) : (
            <TableSkeleton label={t('ui:loading')} lines={10} />
          )}
        </ListPane>
      )}
    </SplitView>
  );
}

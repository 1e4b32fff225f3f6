import { useMemo } from 'react';
import * as v from 'valibot';
import { accountId, serverName } from '#domain/base/ids.ts';
import { isLeafNode, isSlow, type Client, type ClientList } from '#domain/cluster/model/client-list.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useClients } from '#state/cluster/use-usage.ts';
import { useFlows } from '#state/flows.tsx';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { filterRows } from '#ui/data-table/column.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ClientNotes, cutText } from '#widgets/clients/client-notes.tsx';
import { addressOf, libraryOf, type ClientView } from '#widgets/clients/client-rows.ts';
import { ClientTable } from '#widgets/clients/client-table.tsx';
import { PollNotices } from '#widgets/poll-notices.tsx';
import { SubjectField } from './subject-field.tsx';

const views = ['applications', 'connections', 'leafNodes', 'closed'] as const satisfies readonly ClientView[];

/** `open`: the key of the expanded application. */
const search = v.object({
  view: searchChoice(views),
  filter: searchText(''),
  account: searchText(''),
  server: searchText(''),
  subject: searchText(''),
  sort: searchText(''),
  open: v.fallback(v.string(), ''),
});

const noFilters = { filter: '', account: '', server: '', subject: '' };

/** Lists the connections of all servers. */
export function ClientsPage() {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  const key = useClusterKey();
  const { ClientActions } = useFlows();
  const nameOf = useAccountNames();
  const [state, set] = usePageSearch(search);
  const { view, filter, account, server, sort, open } = state;
  const isClosed = view === 'closed';
  // Servers cannot search the subscriptions of closed connections.
  const subject = isClosed ? '' : state.subject;
  const poll = useClients({
    state: isClosed ? 'closed' : 'open',
    account: account === '' ? null : accountId(account),
    server: server === '' ? null : serverName(server),
    subject: subject || null,
  });
  const list = poll.value;
  const clients = useMemo(() => {
    const inView = list?.clients.filter((client) => isClosed || isLeafNode(client) === (view === 'leafNodes')) ?? [];
    return filterRows(inView, (client) => searchableText(client, nameOf), filter);
  }, [list, view, isClosed, nameOf, filter]);
  const accounts = [
    ...(useCluster()?.accounts.map(({ id }) => id) ?? []),
    ...(list?.clients.flatMap((one) => one.account ?? []) ?? []),
  ];
  const servers = useServers().rows.map(({ name }) => name);
  const cut = list && cutText(t, list);
  return (
    <Page
      fill
      title={t('clients:title')}
      lead={list === null ? t('clients:lead') : <Counts list={list} isClosed={isClosed} subject={subject} />}
      actions={
        <>
          <FilterField label={t('clients:filter')} value={filter} onValue={(text) => set({ filter: text })} />
          {!isClosed && <SubjectField value={subject} onValue={(text) => set({ subject: text })} />}
          {!isTenant && (
            <Select
              label={t('clients:column.account')}
              labelHidden
              value={account}
              options={optionsOf(t('clients:anyAccount'), [...accounts, account], nameOf)}
              onValue={(value) => set({ account: value })}
            />
          )}
          <Select
            label={t('clients:column.server')}
            labelHidden
            value={server}
            options={optionsOf(t('clients:anyServer'), [...servers, server], String)}
            onValue={(value) => set({ server: value })}
          />
        </>
      }
    >
      <LinkTabs
        label={t('clients:views')}
        current={view}
        tabs={views.map((id) => ({
          id,
          label: t(`clients:view.${id}`),
          href: paths.clients(key, { ...state, view: id, sort: '', open: '' }),
        }))}
      />
      <PollNotices poll={poll} />
      {cut !== null && !isClosed && (
        <Notice tone="unknown" title={cut}>
          {t('clients:cut.advice')}
        </Notice>
      )}
      <div className="flex min-h-48 flex-1 flex-col bleed">
        <ClientTable
          fill
          poll={poll}
          clients={clients}
          view={view}
          nameOf={nameOf}
          Actions={ClientActions}
          sort={sort}
          onSort={(text) => set({ sort: text })}
          expansion={{ key: open, hrefOf: (next) => paths.clients(key, { ...state, open: next }) }}
          empty={
            [filter, account, server, subject].some(Boolean) ? (
              <EmptyState
                title={t('clients:none.filtered')}
                action={<Button onClick={() => set(noFilters)}>{t('clients:clear')}</Button>}
              />
            ) : (
              <EmptyState title={t(`clients:none.${view === 'applications' ? 'connections' : view}`)} />
            )
          }
        />
        {list !== null && <ClientNotes list={list} more={isClosed ? [t('clients:note.closed')] : []} />}
      </div>
    </Page>
  );
}

function Counts({
  list,
  isClosed,
  subject,
}: {
  readonly list: ClientList;
  readonly isClosed: boolean;
  readonly subject: string;
}) {
  const { t } = useTranslation();
  const leafNodes = isClosed ? 0 : list.clients.filter(isLeafNode).length;
  const count = (list.total ?? list.clients.length) - leafNodes;
  const slow = list.clients.filter(isSlow).length;
  const facts = [
    isClosed
      ? t('clients:count.closed', { count })
      : subject === ''
        ? t('clients:count.open', { count })
        : t('clients:count.subscribed', { count, subject: literal(subject) }),
    ...(leafNodes > 0 ? [t('clients:count.leafNodes', { count: leafNodes })] : []),
  ];
  return (
    <span data-testid="client-count">
      {joinFacts(facts)}
      {slow > 0 && <span className="text-warn-ink"> · {t('clients:count.slow', { count: slow })}</span>}
    </span>
  );
}

function searchableText(client: Client, nameOf: (account: string) => string): string {
  const { name, account, user, server, reason, cid } = client;
  return [
    name,
    account && nameOf(account),
    user,
    addressOf(client),
    server,
    libraryOf(client),
    reason,
    `#${String(cid)}`,
  ].join(' ');
}

function optionsOf(any: string, values: readonly string[], nameOf: (value: string) => string) {
  const named = [...new Set(values)].filter(Boolean).map((value) => ({ value, label: literal(nameOf(value)) }));
  return [{ value: '', label: any }, ...named.sort((a, b) => compareNames(a.label, b.label))];
}

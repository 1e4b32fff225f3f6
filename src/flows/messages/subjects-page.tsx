import { RefreshCw } from 'lucide-react';
import { useMemo, useState } from 'react';
import * as v from 'valibot';
import type { SubjectRow } from '#domain/messages/reading/subjects.ts';
import { approximate } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Bar } from '#ui/bar.tsx';
import { Button, ButtonLink } from '#ui/button.tsx';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { Name } from '#widgets/name.tsx';
import { StreamGone, useIncarnation } from '#flows/stream-gone.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { SubjectsStatus } from './subjects-status.tsx';
import { useSubjects, type SubjectsQuery } from './use-subjects.ts';

/** `under`: the subject prefix that is open. `find`: text to search for in full subjects. */
const search = v.object({
  under: v.fallback(v.pipe(v.string(), v.maxLength(2048)), ''),
  find: searchText(''),
  sort: searchChoice(['name', 'messages']),
});

/** Time between searches while typing, in ms. */
const typingPause = 250;

/** Browses a stream's subjects token by token, with message counts. */
export function SubjectsPage({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const [values, set] = usePageSearch(search);
  const incarnation = useIncarnation(stream);
  const [{ notBefore, wanted }, setReach] = useState({ notBefore: 0, wanted: 1 });
  const find = useThrottled(values.find, typingPause);
  const { under, sort } = values;
  const query: SubjectsQuery = { stream, filter: '>', under, search: find, sort, notBefore, wanted };
  return (
    <>
      <StreamGone stream={stream} />
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <FilterField label={t('messages:tree.find')} value={values.find} onValue={(text) => set({ find: text })} />
        <Segmented
          label={t('messages:tree.sort')}
          current={values.sort}
          options={[
            { id: 'name', label: t('messages:tree.byName') },
            { id: 'messages', label: t('messages:tree.byMessages') },
          ]}
          onChoose={(sort) => set({ sort })}
        />
        <Button size="small" onClick={() => setReach({ notBefore: currentTime(), wanted: 1 })}>
          <RefreshCw size={14} aria-hidden />
          {t('messages:tree.refresh')}
        </Button>
      </div>
      <Crumbs under={values.under} place={place} cluster={cluster} />
      <Branch
        key={`${incarnation}${JSON.stringify(query)}`}
        query={query}
        place={place}
        cluster={cluster}
        onRead={(subjects) => setReach({ notBefore, wanted: subjects })}
      />
    </>
  );
}

interface BranchProps {
  readonly query: SubjectsQuery;
  readonly place: StreamAddress;
  readonly cluster: string;
  /** Called with the new total after more subjects were loaded. */
  readonly onRead: (subjects: number) => void;
}

function Branch({ query, place, cluster, onRead }: BranchProps) {
  const { t } = useTranslation();
  const { rows, last, failure, loading, more } = useSubjects(query);
  const whole = last === null ? 0 : approximate(last.messages);
  const columns = useMemo(
    () => subjectColumns(t, whole, (subject) => paths.messages(cluster, place, { subject })),
    [t, whole, cluster, place],
  );
  if (failure !== null && last === null) {
    return <AccountQueryErrorNotice problem={failure} account={place.account} onRetry={more} />;
  }
  if (last === null) return <TableSkeleton label={t('ui:loading')} lines={10} />;
  return (
    <>
      {failure !== null && <AccountQueryErrorNotice problem={failure} account={place.account} onRetry={more} />}
      <div className="flex min-h-60 flex-1 flex-col rounded-panel border border-line bg-panel">
        <DataTable
          name="subjects"
          isPartial={last.read < last.total || rows.length < last.count}
          fill
          label={t('messages:tree.title')}
          rows={rows}
          columns={columns}
          rowKey={(row) => row.label}
          rowHref={(row) =>
            row.below > 0
              ? paths.subjects(cluster, place, { under: row.path, sort: query.sort })
              : paths.messages(cluster, place, { subject: row.path })
          }
          rowData={(row) => ({ 'data-testid': 'subject-row', 'data-messages': String(row.messages) })}
          onEnd={failure === null ? more : undefined}
          empty={<EmptyState title={t(`messages:tree.${noneOf(query, last)}`)} />}
        />
      </div>
      <SubjectsStatus
        query={query}
        last={last}
        rows={rows.length}
        loading={loading}
        account={place.account}
        onRead={onRead}
      />
    </>
  );
}

/** Explains an empty list. If only some subjects are loaded, it means only that none of those match. */
function noneOf(
  { search }: SubjectsQuery,
  { read, total }: Readonly<Record<'read' | 'total', number>>,
): 'none' | 'notFound' | 'notRead' {
  if (read < total) return 'notRead';
  return search === '' ? 'none' : 'notFound';
}

/** Breadcrumbs for the tokens of the open prefix. */
function Crumbs({ under, place, cluster }: { readonly under: string } & Omit<BranchProps, 'query' | 'onRead'>) {
  const { t } = useTranslation();
  const tokens = under === '' ? [] : under.split('.');
  return (
    <nav aria-label={t('messages:tree.path')} className="type-mono flex flex-wrap items-center gap-x-1">
      <a href={paths.subjects(cluster, place)} className="text-accent hover:underline focus-visible:focus-ring">
        {t('messages:tree.all')}
      </a>
      {tokens.map((token, index) => {
        const path = tokens.slice(0, index + 1).join('.');
        return (
          <span key={path} className="flex min-w-0 items-center gap-x-1">
            <span className="text-text-3">›</span>
            <a
              href={paths.subjects(cluster, place, { under: path })}
              className="truncate text-accent hover:underline focus-visible:focus-ring"
            >
              <bdi>{literal(token)}</bdi>
            </a>
          </span>
        );
      })}
      {under !== '' && (
        <ButtonLink size="small" className="ml-3" href={paths.messages(cluster, place, { subject: `${under}.>` })}>
          {t('messages:tree.messagesBelow')}
        </ButtonLink>
      )}
    </nav>
  );
}

function subjectColumns(
  t: Translate,
  whole: number,
  messagesOf: (subject: string) => string,
): readonly Column<SubjectRow>[] {
  return [
    {
      id: 'token',
      header: t('messages:tree.token'),
      width: 'minmax(8rem, 2fr)',
      value: { subject: ({ path }) => path },
      names: { subject: ({ label }) => label },
      cell: (row) => (
        <span className="type-mono flex">
          <Name text={row.label} among="subject" />
          {row.below > 0 && <span className="text-text-3">.</span>}
        </span>
      ),
    },
    {
      id: 'messages',
      header: t('messages:tree.count'),
      width: '7rem',
      align: 'end',
      value: ({ messages }) => messages,
      cell: (row) => formatCount(row.messages),
    },
    {
      id: 'share',
      header: t('messages:tree.share'),
      width: 'minmax(6rem, 1fr)',
      priority: 3,
      value: null,
      cell: (row) => (
        <Bar
          label={t('messages:tree.shareOf', { messages: formatCount(row.messages), all: formatCount(whole) })}
          used={approximate(row.messages)}
          limit={whole}
        />
      ),
    },
    {
      id: 'below',
      header: t('messages:tree.below'),
      width: '7rem',
      align: 'end',
      priority: 2,
      value: { subjects_below: ({ below }) => below },
      cell: (row) => formatCount(row.below),
    },
    {
      id: 'open',
      header: t('messages:tree.browse'),
      width: '7rem',
      align: 'end',
      priority: 3,
      value: null,
      cell: (row) =>
        row.below > 0 && (
          <a href={messagesOf(`${row.path}.>`)} className="text-accent hover:underline">
            {t('messages:tree.open')}
          </a>
        ),
    },
  ];
}

import { useMemo } from 'react';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { isOperation } from '#domain/actions/audit/operation.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useShortPath } from '#state/account/use-only-account.ts';
import { useFrame } from '#state/frame.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, formatNumber, joinSentences } from '#text/locale.ts';
import { Chip } from '#ui/chip.tsx';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { describeEntryEnd, entryName, entryPath, entryTarget } from './entry-text.ts';
import { LeaderChange } from './leader-change.tsx';

interface ChangesPanelProps {
  readonly title: string;
  /** A note that applies to all entries. */
  readonly note?: string;
  readonly entries: readonly AuditEntry[];
  /** Whether entries from earlier visits are loaded. If not, an empty list does not mean that nothing was changed. */
  readonly isRead: boolean;
  /** Entries from before this time belong to the list, but are not loaded. */
  readonly cutAt: LocalMs | null;
}

/** Lists the changes requested from this browser with their outcomes, newest first. */
export function ChangesPanel({ title, note, entries, isRead, cutAt }: ChangesPanelProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const isPublished = entries.some(({ published }) => published !== undefined);
  const hasPeople = entries.some(({ actor }) => actor.person !== undefined);
  const shortPath = useShortPath();
  const columns = useMemo(
    () =>
      withPersonExported([
        ...changeColumns(t, nameOf, hasPeople, shortPath),
        ...(isPublished ? [publishedColumn(t)] : []),
      ]),
    [t, nameOf, hasPeople, shortPath, isPublished],
  );
  const keeper = useFrame() === null ? 'page' : 'frame';
  const newest = useMemo(() => entries.toSorted((a, b) => (a.id < b.id ? 1 : -1)), [entries]);
  const cut = cutAt === null ? null : t('audit:cut', { time: formatMoment(cutAt) });
  if (cut !== null && entries.length === 0)
    return (
      <Panel title={title}>
        <p className="text-text-2">{cut}</p>
      </Panel>
    );
  return (
    <Panel title={title} meta={formatNumber(entries.length)} padding="none">
      {cut !== null && <p className="border-b border-line px-3 py-2 text-text-2">{cut}</p>}
      {note !== undefined && <p className="border-b border-line px-3 py-2 text-text-2">{note}</p>}
      <DataTable
        name="audit-log"
        isPartial={!isRead || cut !== null}
        label={title}
        rows={newest}
        columns={columns}
        rowKey={({ id }) => id}
        rowData={({ command, end, published, clusterUncertain }) => ({
          'data-testid': 'change-row',
          'data-command': command.kind,
          'data-state': end?.outcome.kind ?? 'unknown',
          'data-published': published ?? null,
          'data-cluster': clusterUncertain === true ? 'uncertain' : null,
        })}
        empty={
          isRead ? (
            <EmptyState title={t('audit:none')}>
              {joinSentences([t('audit:noneBody'), t(`audit:kept.${keeper}`)])}
            </EmptyState>
          ) : (
            <EmptyState title={t('audit:unread')}>{t('audit:unreadBody')}</EmptyState>
          )
        }
      />
    </Panel>
  );
}

/** The person and the tenant are the last fields of an export, so that the others keep their places. */
function withPersonExported(columns: readonly Column<AuditEntry>[]): readonly Column<AuditEntry>[] {
  return columns.map((column) => {
    if (column !== columns.at(-1)) return column;
    const fields = typeof column.value === 'function' ? { [column.id]: column.value } : column.value;
    return {
      ...column,
      value: { ...fields, person: ({ actor }) => actor.person ?? null, tenant: ({ actor }) => actor.tenant ?? null },
    };
  });
}

function changeColumns(
  t: Translate,
  nameOf: (account: string) => string,
  hasPeople: boolean,
  shortPath: (path: string) => string,
): readonly Column<AuditEntry>[] {
  const targetOf = (entry: AuditEntry) => shortPath(entryTarget(entry, nameOf));
  return [
    {
      id: 'time',
      header: t('audit:time'),
      width: '11rem',
      value: ({ at }) => exportedTime(at),
      cell: ({ at }) => <span className="type-mono text-text-2">{formatMoment(at)}</span>,
    },
    {
      id: 'who',
      header: t('audit:who'),
      width: hasPeople ? 'minmax(9rem, 1.5fr)' : 'minmax(6rem, 1fr)',
      priority: 2,
      value: { user: ({ actor }) => actor.user, user_name: ({ actor }) => actor.userName ?? null },
      names: { user: ({ actor }) => actor.person ?? actor.userName ?? actor.user ?? '' },
      cell: ({ actor: { person, tenant, user, userName } }) => (
        <span className="flex items-center whitespace-pre">
          {tenant !== undefined && (
            <Chip title={literal(nameOf(tenant))} className="mr-1.5">
              {t('audit:tenant')}
            </Chip>
          )}
          {/* In the service, the NATS user is the same for everybody. */}
          {person === undefined ? (
            <Name
              text={userName ?? user ?? unknownText}
              among="user"
              full={user ?? unknownText}
              className="text-text-2"
            />
          ) : (
            <Name text={person} among="user" />
          )}
        </span>
      ),
    },
    {
      id: 'what',
      header: t('audit:what'),
      width: 'minmax(10rem, 2fr)',
      value: { command: ({ command }) => command.kind },
      cell: (entry) => entryName(t, entry),
    },
    {
      id: 'object',
      header: t('audit:object'),
      width: 'minmax(8rem, 3fr)',
      priority: 2,
      value: { target: (entry) => entryPath(entry, (id) => id) },
      names: { other: targetOf },
      cell: (entry) => {
        const unnamed = isOperation(entry.command) ? '' : t('meta:title');
        return (
          <Name
            text={targetOf(entry) || unnamed}
            among="other"
            full={entryTarget(entry, (id) => id) || unnamed}
            className="type-strong"
          />
        );
      },
    },
    {
      id: 'leaders',
      header: t('audit:leaders'),
      width: 'minmax(7rem, 1fr)',
      priority: 3,
      value: { leader_before: ({ before }) => before.leader, leader_after: ({ end }) => end?.after.leader ?? null },
      cell: ({ before, end }) => (
        <LeaderChange
          from={before.leader ?? unknownText}
          to={end === null || end.after.leader === before.leader ? null : (end.after.leader ?? unknownText)}
        />
      ),
    },
    {
      id: 'outcome',
      header: t('audit:outcome'),
      width: 'minmax(14rem, 4fr)',
      priority: 2,
      value: ({ end }) => end?.outcome.kind ?? null,
      cell: (entry) => <Ended t={t} entry={entry} />,
    },
  ];
}

/** Shown if the installation has an audit stream: how much of each change was published to it. */
function publishedColumn(t: Translate): Column<AuditEntry> {
  return {
    id: 'published',
    header: t('audit:published'),
    width: 'minmax(8rem, 3.5fr)',
    priority: 2,
    value: ({ published }) => published ?? null,
    cell: ({ published, emergency }) =>
      published === undefined ? (
        unknownText
      ) : (
        <Status
          mark={published === 'whole' ? 'ok' : 'warn'}
          word={t(emergency ? `audit:emergencyAs.${published}` : `audit:publishedAs.${published}`)}
        />
      ),
  };
}

function Ended({ t, entry }: { readonly t: Translate; readonly entry: AuditEntry }) {
  const { tone, text } = describeEntryEnd(t, entry);
  // The column cuts off a long outcome, so the title repeats it.
  return (
    <span title={text}>
      <Status mark={tone} word={text} />
    </span>
  );
}

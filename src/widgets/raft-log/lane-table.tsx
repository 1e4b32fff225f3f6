import type { Count } from '#domain/base/count.ts';
import type { RaftLog, RaftLogLane } from '#domain/cluster/raft-log/raft-log.ts';
import { formatCount, unknownText } from '#text/format.ts';
import { formatClock, formatList } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import { TableTools } from '#ui/data-table/table-tools.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime, peerFields } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { PresenceLabel } from '#widgets/presence.tsx';
import {
  describeCatchUpProgress,
  describeEntriesLag,
  describeMessagesLag,
  describeRaftFlags,
  describeRaftQueues,
  raftStateLabel,
} from './lane-text.ts';

/** All numbers of the lanes, for screen readers and for the export. */
export function LaneTable({ log }: { readonly log: RaftLog }) {
  const { t } = useTranslation();
  const columns = columnsOf(t);
  return (
    <>
      <TableTools name="raft-log" label={t('lag:raftLog')} rows={log.lanes} columns={columns} defaults={null} />
      <table>
        <caption>{t('lag:raftLog')}</caption>
        <thead>
          <tr>
            {columns.map(({ id, header }) => (
              <th key={id} scope="col">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {log.lanes.map((lane) => (
            <tr key={lane.server ?? lane.peer}>
              {columns.map(({ id, cell }, at) =>
                at === 0 ? (
                  <th key={id} scope="row">
                    {cell(lane)}
                  </th>
                ) : (
                  <td key={id}>{cell(lane)}</td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

type LaneColumn = Omit<Column<RaftLogLane>, 'width'>;

function columnsOf(t: Translate): readonly LaneColumn[] {
  const listed = (texts: readonly string[]) => (texts.length === 0 ? unknownText : formatList(texts, 'comma'));
  const count = (
    id: 'term' | 'first' | 'applied' | 'committed' | 'last' | 'firstSeq' | 'lastSeq',
    read: (lane: RaftLogLane) => Count | null | undefined,
  ): LaneColumn => {
    const value = (lane: RaftLogLane) => read(lane) ?? null;
    return { id, header: t(`lag:table.${id}`), value, cell: (lane) => formatCount(value(lane)) };
  };
  return [
    {
      id: 'server',
      header: t('lag:table.server'),
      value: peerFields,
      cell: ({ server, peer }) => <Name text={server ?? peer ?? '?'} />,
    },
    {
      id: 'state',
      header: t('lag:table.state'),
      value: { raft_state: ({ raft }) => raft?.state ?? null },
      cell: (lane) => <State lane={lane} />,
    },
    ...(['term', 'first', 'applied', 'committed', 'last'] as const).map((id) => count(id, ({ raft }) => raft?.[id])),
    {
      id: 'entries',
      header: t('lag:table.entries'),
      value: {
        entries_behind: ({ entries }) =>
          entries.kind === 'exact' ? entries.entries : entries.kind === 'leader' ? 0 : null,
        entries_behind_at_most: ({ entries }) => (entries.kind === 'atMost' ? entries.entries : null),
      },
      cell: ({ entries }) => describeEntriesLag(t, entries),
    },
    count('firstSeq', ({ state }) => state?.firstSeq),
    count('lastSeq', ({ state }) => state?.lastSeq),
    {
      id: 'messages',
      header: t('lag:table.messages'),
      value: {
        messages_behind: ({ messages }) =>
          messages.kind === 'exact' ? messages.messages : messages.kind === 'leader' ? 0 : null,
        messages_behind_at_most: ({ messages }) => (messages.kind === 'atMost' ? messages.messages : null),
      },
      cell: ({ messages }) => describeMessagesLag(t, messages),
    },
    {
      id: 'progress',
      header: t('lag:table.progress'),
      value: { catching_up: ({ raft }) => raft?.catchingUp ?? null },
      cell: (lane) => describeCatchUpProgress(t, lane) || unknownText,
    },
    {
      id: 'queues',
      header: t('lag:table.queues'),
      value: {
        queued_apply: ({ raft }) => raft?.queues.apply ?? null,
        queued_proposals: ({ raft }) => raft?.queues.proposals ?? null,
        queued_entries: ({ raft }) => raft?.queues.entries ?? null,
        queued_responses: ({ raft }) => raft?.queues.responses ?? null,
      },
      cell: ({ raft }) =>
        raft ? listed([...describeRaftQueues(t, raft), ...describeRaftFlags(t, raft)]) : unknownText,
    },
    {
      id: 'logAsOf',
      header: t('lag:table.logAsOf'),
      value: ({ raft }) => exportedTime(raft?.asOf),
      cell: ({ raft }) => (raft ? formatClock(raft.asOf) : unknownText),
    },
    {
      id: 'storeAsOf',
      header: t('lag:table.storeAsOf'),
      value: ({ asOf }) => exportedTime(asOf),
      cell: ({ asOf }) => (asOf === null ? unknownText : formatClock(asOf)),
    },
  ];
}

function State({ lane: { presence, raft, role } }: { readonly lane: RaftLogLane }) {
  const { t } = useTranslation();
  if (presence.kind !== 'answering') return <PresenceLabel presence={presence} />;
  return <>{raft ? raftStateLabel(t, raft) : t(`model:role.${role}`)}</>;
}

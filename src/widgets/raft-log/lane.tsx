import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { RaftLog, RaftLogLane } from '#domain/cluster/raft-log/raft-log.ts';
import { formatCount } from '#text/format.ts';
import { formatClock, formatList, joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Message } from '#ui/message.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Crown } from '#widgets/crown.tsx';
import { Name } from '#widgets/name.tsx';
import { PresenceLabel, presenceTextClass } from '#widgets/presence.tsx';
import { laneAttributes } from './lane-attributes.ts';
import { LaneBar } from './lane-bar.tsx';
import { logShape, storeShape, type LaneScale } from './lane-scale.ts';
import {
  describeCatchUpProgress,
  describeEntriesLag,
  describeMessagesLag,
  describeRaftFlags,
  describeRaftQueues,
  gapMark,
  raftStateLabel,
} from './lane-text.ts';

/** Name, Raft log and stream data side by side; stacked on a phone. */
export const laneGrid = 'grid gap-x-6 gap-y-2 @3xl:grid-cols-[11rem_minmax(0,3fr)_minmax(0,2fr)]';

export interface LaneProps {
  readonly log: RaftLog;
  readonly lane: RaftLogLane;
  readonly logScale: LaneScale;
  readonly storeScale: LaneScale;
}

/**
 * One replica: its name and its positions in the Raft log and the stream. Entries and messages have separate scales.
 */
export function Lane({ log, lane, logScale, storeScale }: LaneProps) {
  const { t } = useTranslation();
  const mark = gapMark(lane);
  const leads = lane.messages.kind === 'leader';
  const progress = describeCatchUpProgress(t, lane);
  const ink = mark === 'ok' ? 'text-text-2' : toneText[mark];
  return (
    <li {...laneAttributes(lane)} className={clsx(laneGrid, 'border-t border-line px-3 py-2.5')}>
      <LaneHeader lane={lane} term={log.term} />
      <div className="flex min-w-0 flex-col gap-1">
        <span className="type-label text-text-3 @3xl:hidden">{t('lag:axis.log')}</span>
        <LaneBar shape={logShape(log, lane, logScale)} leads={leads} isLosing={mark === 'warn'} />
        <Caption
          positions={<LogPositions lane={lane} />}
          gap={describeEntriesLag(t, lane.entries)}
          ink={leads ? 'text-text-3' : ink}
        />
      </div>
      <div className="flex min-w-0 flex-col gap-1">
        <span className="type-label text-text-3 @3xl:hidden">{t('lag:axis.store')}</span>
        <LaneBar shape={storeShape(log, lane, storeScale)} leads={leads} isLosing={mark === 'warn'} />
        <Caption
          positions={<StorePositions lane={lane} />}
          gap={
            lane.lacksMessages ? t('model:store.damaged') : joinFacts([describeMessagesLag(t, lane.messages), progress])
          }
          ink={leads ? 'text-text-3' : ink}
        />
      </div>
    </li>
  );
}

function LaneHeader({ lane, term }: { readonly lane: RaftLogLane; readonly term: RaftLog['term'] }) {
  const { t } = useTranslation();
  const { server, peer, role, presence, raft } = lane;
  const state = raft && raftStateLabel(t, raft);
  const otherTerm = raft && term !== null && raft.term !== term;
  const anomalies = raft
    ? [
        ...(otherTerm ? [t('lag:term', { term: formatCount(raft.term) })] : []),
        ...describeRaftFlags(t, raft),
        ...describeRaftQueues(t, raft),
      ]
    : [];
  return (
    <div className="min-w-0">
      <div className="flex items-center gap-2">
        <Mark tone={gapMark(lane)} label={t(`model:mark.${gapMark(lane)}`)} />
        <Name text={server ?? peer ?? '?'} among="server" className="type-strong" />
        {role === 'leader' && <Crown />}
      </div>
      <div
        className={clsx('type-small pl-5', presence.kind === 'answering' ? 'text-text-3' : presenceTextClass(presence))}
      >
        {presence.kind === 'silent' ? (
          <Message id="lag:notRespondingFor" elements={{ age: <Age at={presence.since} /> }} />
        ) : presence.kind === 'answering' ? (
          (state ?? t(`model:role.${role}`))
        ) : (
          <PresenceLabel presence={presence} />
        )}
      </div>
      {anomalies.length > 0 && <div className="type-small pl-5 text-busy-ink">{formatList(anomalies, 'comma')}</div>}
    </div>
  );
}

function Caption({
  positions,
  gap,
  ink,
}: {
  readonly positions: ReactNode;
  readonly gap: string;
  readonly ink: string;
}) {
  return (
    <div className="type-small flex flex-wrap justify-between gap-x-4">
      <span className="text-text-3">{positions}</span>
      <span className={clsx('ml-auto text-right', ink)}>{gap}</span>
    </div>
  );
}

/** The first, applied, committed and last index, as far as the replica reports them. */
function LogPositions({ lane: { raft, presence } }: { readonly lane: RaftLogLane }) {
  const { t } = useTranslation();
  if (raft === null) return null;
  const parts = (['first', 'applied', 'committed', 'last'] as const).map((name) => [name, raft[name]] as const);
  return (
    <span className="inline-flex flex-wrap gap-x-2">
      {parts.map(([name, index]) => (
        <span key={name} className="whitespace-nowrap">
          <Message id={`lag:index.${name}`} elements={{ index: <Position value={index} /> }} />
        </span>
      ))}
      {presence.kind !== 'answering' && <span>{t('lag:asOf', { time: formatClock(raft.asOf) })}</span>}
    </span>
  );
}

function StorePositions({ lane: { state, presence, asOf } }: { readonly lane: RaftLogLane }) {
  const { t } = useTranslation();
  if (state === null) return null;
  return (
    <span className="inline-flex flex-wrap gap-x-2">
      <span className="whitespace-nowrap">
        <Message id="lag:sequence.first" elements={{ sequence: <Position value={state.firstSeq} /> }} />
      </span>
      <span className="whitespace-nowrap">
        <Message id="lag:sequence.last" elements={{ sequence: <Position value={state.lastSeq} /> }} />
      </span>
      {presence.kind !== 'answering' && asOf !== null && <span>{t('lag:asOf', { time: formatClock(asOf) })}</span>}
    </span>
  );
}

function Position({ value }: { readonly value: Count | null }) {
  return <span className="text-text-2">{formatCount(value)}</span>;
}

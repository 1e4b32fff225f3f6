import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import type { RaftLog } from '#domain/cluster/raft-log/raft-log.ts';
import { formatCount } from '#text/format.ts';
import { useTranslation } from '#ui/translate.ts';
import { Lane, laneGrid } from './lane.tsx';
import { LaneAxis } from './lane-axis.tsx';
import { entriesGap, messagesGap, scaleOf, widestGap } from './lane-scale.ts';
import { LaneTable } from './lane-table.tsx';

/**
 * Draws a group's Raft log with one lane per replica, the leader on top. Positions are relative to the leader, so the
 * diagram stays still while all keep up and a stalled lane visibly falls behind.
 */
export function Lanes({ log }: { readonly log: RaftLog }) {
  const { t } = useTranslation();
  const logScale = scaleOf(widestGap(log.lanes, entriesGap));
  const storeScale = scaleOf(widestGap(log.lanes, messagesGap));
  const lead = log.lanes.find(({ messages }) => messages.kind === 'leader');
  const last = lead?.state?.lastSeq ?? null;
  return (
    <>
      <div aria-hidden="true" className={clsx(laneGrid, 'hidden border-t border-line px-3 pt-2 pb-1.5 @3xl:grid')}>
        <span />
        <Head title={t('lag:axis.log')}>
          <LaneAxis
            scale={logScale}
            leader={log.committed === null ? '0' : t('lag:axis.committed', { index: formatCount(log.committed) })}
          />
        </Head>
        <Head title={t('lag:axis.store')}>
          <LaneAxis
            scale={storeScale}
            leader={last === null ? '0' : t('lag:axis.last', { sequence: formatCount(last) })}
          />
        </Head>
      </div>
      <ol aria-label={t('lag:raftLog')}>
        {log.lanes.map((lane) => (
          <Lane key={lane.server ?? lane.peer} log={log} lane={lane} logScale={logScale} storeScale={storeScale} />
        ))}
      </ol>
      {/* A table keeps its content width even when hidden, so the wrapper is hidden instead. */}
      <div className="relative">
        <div className="sr-only">
          <LaneTable log={log} />
        </div>
      </div>
    </>
  );
}

function Head({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className="min-w-0">
      <div className="type-label truncate text-text-3">{title}</div>
      {children}
    </div>
  );
}

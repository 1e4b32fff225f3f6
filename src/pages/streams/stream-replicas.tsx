import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { Deferred } from '#ui/deferred.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CoverageNote } from '#widgets/coverage.tsx';
import { Name } from '#widgets/name.tsx';
import { QuorumText } from '#widgets/quorum.tsx';
import { LagHistoryPanel } from './lag-history-panel.tsx';
import { LastVerified } from './last-verified.tsx';
import { RaftLogPanel } from './raft-log-panel.tsx';
import { ReplicasTable } from './replicas-table.tsx';

/** The Replicas tab: each replica's statuses, its position in the Raft log, and its lag over time. */
export function StreamReplicas({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const level = useLevel();
  const moreAccess = useMoreAccessHref();
  const hasRaftLog = useMay('watch:raftLog') && level !== 'account';
  return (
    <>
      <Panel
        title={t('streams:replicas')}
        meta={stream.group.name === null ? undefined : <Name text={stream.group.name} />}
        right={<QuorumText quorum={stream.group.quorum} />}
        padding="none"
      >
        <ReplicasTable stream={stream} hasLanes={hasRaftLog && stream.replicas.length > 1} />
        <LastVerified stream={stream} />
      </Panel>
      {stream.replicas.length > 1 && (
        <Deferred>
          {stream.replicas.some(({ byLeader }) => byLeader) && (
            <CoverageNote text={t('model:coverage.lag')} href={moreAccess} />
          )}
          {hasRaftLog && <RaftLogPanel stream={stream} />}
          <LagHistoryPanel stream={stream} />
        </Deferred>
      )}
    </>
  );
}

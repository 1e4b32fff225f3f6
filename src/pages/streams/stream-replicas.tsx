import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import { useLevel } from '../../state/sign-in/use-level';
import { useMoreAccessHref } from '../../state/sign-in/use-more-access';
import { useMay } from '../../state/sign-in/use-person';
import { Deferred } from '../../ui/deferred';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { CoverageNote } from '../../widgets/coverage';
import { Name } from '../../widgets/name';
import { QuorumText } from '../../widgets/quorum';
import { LagHistoryPanel } from './lag-history-panel';
import { LastVerified } from './last-verified';
import { RaftLogPanel } from './raft-log-panel';
import { ReplicasTable } from './replicas-table';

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

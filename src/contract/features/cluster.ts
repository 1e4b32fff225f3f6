import * as v from 'valibot';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import type { ApiEcho } from '#domain/cluster/model/api-echo.ts';
import type {
  AccountModel,
  ConsumerModel,
  MetaGroup,
  RoundModel,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import type { RaftLog } from '#domain/cluster/raft-log/raft-log.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import type { ConnectionState, PollPeriods } from '#domain/replies/observation.ts';
import { ofAccount, ofCluster } from '#contract/access.ts';
import { operation, topic, typed } from '#contract/declare.ts';

/** What every screen needs. It is small, and sent in full when any part changes. */
export interface ClusterRow {
  /** The cluster's name, made safe for URLs. Two clusters may share it. */
  readonly key: string;
  /**
   * Key of the per-tab data that the page stores for this specific cluster. `null`: the cluster is not identified yet.
   */
  readonly store: string | null;
  readonly name: string;
  /** Set if all topics are about this account alone. */
  readonly tenant?: AccountId;
  readonly now: LocalMs;
  readonly link: ConnectionState;
  readonly metas: readonly MetaGroup[];
  readonly accounts: readonly AccountModel[];
  readonly rounds: readonly RoundModel[];
  readonly periods: PollPeriods;
  /** `null` while it is not known whether messages were lost. */
  readonly problems: ProblemCount | null;
  readonly summary: Summary;
}

export const clusterContract = {
  'watch:cluster': topic<ClusterRow>(ofAccount('wall', 'read')),
  'watch:servers': topic<ServerModel>(ofAccount('wall', 'read')),
  'watch:streams': topic<StreamModel>(ofAccount('viewer', 'read')),
  /** The first screenful of the stream list, which is shown while a long list is still on its way. */
  'watch:firstStreams': topic<StreamModel>(ofAccount('viewer', 'read')),
  /** The consumer in the filter, those of its stream, or all. While watched, they are polled more often. */
  'watch:consumers': topic<ConsumerModel>(ofAccount('viewer', 'read')),
  /** The engine polls the links between servers only while this is watched. */
  'watch:topology': topic<TopologyModel>(ofCluster('viewer', 'read')),
  /** One row. Requires a stream in the filter. While watched, the engine polls the log of its Raft group. */
  'watch:raftLog': topic<RaftLog>(ofCluster('viewer', 'read')),
  /** The streams that store the advisories about Conclave's own API requests. */
  'watch:apiEchoes': topic<ApiEcho>(ofCluster('viewer', 'read')),
  /** Lets the polls add more to them for a while, or with `false` ends that. */
  raiseEchoLimit: operation({
    access: ofCluster('administrator'),
    args: v.boolean(),
    value: typed<null>(),
    audit: { entry: (isRaised) => ({ kind: isRaised ? 'storedLimitRaise' : 'storedLimitRestore' }) },
  }),
  refresh: operation({ access: ofCluster('viewer', 'read'), args: v.null(), value: typed<null>(), audit: 'readsOnly' }),
  /** The intake log, as JSON lines without credentials. */
  recording: operation({
    access: ofCluster('administrator'),
    args: v.null(),
    value: typed<string>(),
    audit: 'readsOnly',
  }),
};

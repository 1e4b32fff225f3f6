import type { ActivityRow } from '../../../domain/actions/audit/activity';
import type { AuditEntry } from '../../../domain/actions/audit/entry';
import type { EvacuationRun } from '../../../domain/actions/evacuation/evacuation';
import type { AccountId, DomainName, StreamKey } from '../../../domain/base/ids';
import type { Diagnosis } from '../../../domain/cluster/diagnosis/diagnosis';
import type { Incident, ProblemCount } from '../../../domain/cluster/diagnosis/incident';
import type { IncidentRecord } from '../../../domain/cluster/incidents/incident';
import type { LagBoard, LagSeries } from '../../../domain/cluster/lag/lag-model';
import type { Loss } from '../../../domain/cluster/losses/loss';
import type { LeaderHistory } from '../../../domain/cluster/meta/leader-history';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { deploymentServers } from '../../../domain/cluster/model/deployment-name';
import { firstStreams } from '../../../domain/cluster/model/stream-order';
import type { RaftLog } from '../../../domain/cluster/raft-log/raft-log';
import type { TopologyModel } from '../../../domain/cluster/topology/topology-model';
import type { ClusterRow, TopicFilter, TopicName } from '../../protocol';
import type { ClientActivity } from '../activity/client-activity';
import type { FailedMessages } from '../activity/failed-messages';
import type { ExpectedView } from '../expected/expected-view';
import type { TrendView } from '../trends/trend-view';

/** A snapshot of everything that topics show. */
export interface EngineView {
  readonly model: ClusterModel;
  readonly cluster: ClusterRow;
  readonly activity: ReadonlyMap<string, ActivityRow>;
  readonly failedMessages: Pick<FailedMessages, 'of'>;
  /** `null` until its code is loaded. */
  readonly clientActivity: Pick<ClientActivity, 'coverage'> | null;
  /** `null` until the rules are loaded. */
  readonly incidents: ReadonlyMap<string, Incident> | null;
  readonly losses: ReadonlyMap<string, Loss> | null;
  readonly expected: Pick<ExpectedView, 'status' | 'rows'> | null;
  /** For the webhook. */
  readonly findings?: Pick<Diagnosis, 'allSubjects'> | null;
  readonly incidentRecords: ReadonlyMap<string, IncidentRecord>;
  readonly audit: ReadonlyMap<string, AuditEntry>;
  readonly leaderships: ReadonlyMap<DomainName, LeaderHistory>;
  readonly evacuation: ReadonlyMap<string, EvacuationRun>;
  /** Computed on demand, because these are rarely on screen. */
  readonly topology: () => TopologyModel | null;
  readonly raftLog: (stream: StreamKey) => RaftLog | null;
  readonly lag: () => LagBoard | null;
  readonly lagHistory: (stream: StreamKey | undefined) => ReadonlyMap<string, LagSeries>;
  /** `null` until its code is loaded. */
  readonly trends: TrendView | null;
}

export type TopicRows = ReadonlyMap<string, unknown>;

/** Rows of the stream list that fill a tall screen. */
const screenful = 70;

const noRows: TopicRows = new Map();

/** A topic's rows by stable key; `null` if they are not known yet. Unchanged rows keep their identity. */
export function rowsOf(view: EngineView, topic: TopicName, filter: TopicFilter): TopicRows | null {
  switch (topic) {
    case 'activity':
    case 'incidents':
    case 'losses':
    case 'incidentRecords':
    case 'audit':
    case 'leaderships':
    case 'evacuation':
      return view[topic];
    case 'expectedStatus':
      if (view.cluster.tenant !== undefined) return noRows;
      return view.expected?.status ? atMostOne(view.expected.status) : null;
    case 'expectedAssets':
      return view.expected?.rows() ?? null;
    case 'advisoryCoverage':
      return view.clientActivity?.coverage() ?? null;
    case 'failedMessages':
      return view.failedMessages.of(filter.stream);
    case 'cluster':
      return new Map([['', view.cluster]]);
    case 'servers':
      return view.model.servers;
    case 'streams':
      return filter.stream === undefined ? view.model.streams : only(view.model.streams, filter.stream);
    case 'firstStreams':
      return new Map(firstStreams(view.model.streams.values(), screenful).map((stream) => [stream.key, stream]));
    case 'consumers':
      return filter.stream === undefined ? view.model.consumers : consumersOf(view.model, filter.stream);
    case 'consumerList':
      return view.trends?.consumers(view.model, filter.stream) ?? null;
    case 'consumersBehind':
      return view.trends && atMostOne(view.trends.behind(view.model));
    case 'trend':
      return view.trends && atMostOne(filter.trend ? view.trends.trend(view.model, filter.trend) : null);
    case 'rowTrends':
      return view.trends && (filter.trend ? view.trends.rows(view.model, filter.trend) : noRows);
    case 'topology':
      return atMostOne(view.topology());
    case 'raftLog':
      return atMostOne(filter.stream === undefined ? null : view.raftLog(filter.stream));
    case 'lag':
      return atMostOne(view.lag());
    case 'lagHistory':
      return view.lagHistory(filter.stream);
  }
}

function atMostOne(row: unknown): TopicRows {
  return row === null ? noRows : new Map([['', row]]);
}

/** The row of the `cluster` topic. Returns `known` if only the time has changed. */
export function clusterRow(
  model: ClusterModel,
  name: string,
  store: string | null,
  problems: ProblemCount | null,
  known: ClusterRow | null,
  /** Set for a tenant's own user. */
  tenant?: AccountId,
): ClusterRow {
  const fresh: ClusterRow = {
    key: clusterKey(name),
    // What a page stores under it is not for the cluster's other users.
    store: store !== null && tenant !== undefined ? `${store}~${tenant}` : store,
    ...(tenant !== undefined && { tenant }),
    name: name || nameOfSingle(model),
    now: model.now,
    link: model.link,
    metas: sameList(known?.metas, [...model.metas.values()]),
    accounts: sameList(known?.accounts, [...model.accounts.values()]),
    rounds: sameList(known?.rounds, [...model.rounds.values()]),
    problems,
    summary: model.summary,
  };
  if (!known) return fresh;
  const parts = ['key', 'store', 'name', 'link', 'metas', 'accounts', 'rounds', 'problems', 'summary'] as const;
  return parts.every((part) => known[part] === fresh[part]) ? known : fresh;
}

/** A standalone server goes by its own name. */
function nameOfSingle({ servers }: ClusterModel): string {
  const [one, another] = deploymentServers(servers.values());
  return one === undefined || another !== undefined ? '' : one.name;
}

/** Makes a name from the cluster safe for URLs. */
export function clusterKey(name: string): string {
  return name.replace(/[^A-Za-z0-9_.-]/g, '_').slice(0, 64) || 'cluster';
}

function only(rows: TopicRows, key: string): TopicRows {
  const row = rows.get(key);
  return row === undefined ? noRows : new Map([[key, row]]);
}

function consumersOf(model: ClusterModel, stream: string): TopicRows {
  return new Map([...model.consumers].filter(([, consumer]) => consumer.stream === stream));
}

function sameList<T>(known: readonly T[] | undefined, fresh: readonly T[]): readonly T[] {
  return known?.length === fresh.length && known.every((item, i) => item === fresh[i]) ? known : fresh;
}

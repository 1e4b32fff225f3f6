import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { FindingRecord } from '#domain/cluster/diagnosis/finding-record.ts';
import type { IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import type { LagBoard, LagSeries } from '#domain/cluster/lag/lag-model.ts';
import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import type { LeaderHistory } from '#domain/cluster/meta/leader-history.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import type { ConsumersBehind } from '#domain/cluster/trends/consumers-behind.ts';
import type { ProcessingTimes } from '#domain/cluster/trends/processing-times.ts';
import type { RowTrend, Trend } from '#domain/cluster/trends/trend.ts';
import { ofAccount, ofCluster } from '#contract/access.ts';
import { topic } from '#contract/declare.ts';

export const historyContract = {
  /** The latest events. Like the two kinds of records, it is narrowed by the filter's `history`. */
  'watch:activity': topic<ActivityRow>(ofAccount('wall', 'read')),
  /** One row for each account. While watched, the engine checks those from which it has not heard lately. */
  'watch:advisoryCoverage': topic<AdvisoryCoverage>(ofAccount('viewer', 'read')),
  /** Actions requested from this browser or through this service, and their outcomes. */
  'watch:audit': topic<AuditEntry>(ofAccount('viewer', 'read')),
  /** The latest outages, and times in which a server was down. */
  'watch:incidentRecords': topic<IncidentRecord>(ofAccount('viewer', 'read')),
  /** All other problems that the rules have found. */
  'watch:findingRecords': topic<FindingRecord>(ofAccount('viewer', 'read')),
  /** The leader history of each meta group. */
  'watch:leaderships': topic<LeaderHistory>(ofCluster('viewer', 'read')),
  /** One row: the lagging replicas, worst first. */
  'watch:lag': topic<LagBoard>(ofAccount('wall', 'read')),
  /** One row for each server that holds replicas of replicated streams. */
  'watch:serverLag': topic<ServerLag>(ofAccount('wall', 'read')),
  /** Lag over time, for the replicas of the stream in the filter or else the worst on the board. */
  'watch:lagHistory': topic<LagSeries>(ofAccount('viewer', 'read')),
  /** At most one row: the history that the filter's `trend` selects. */
  'watch:trend': topic<Trend>(ofAccount('wall', 'read')),
  /** One row for each subject of the kind in the filter's `trend`. */
  'watch:rowTrends': topic<RowTrend>(ofAccount('wall', 'read')),
  /** The same consumers as small rows with their trends. Watching all of them only shortens the usual poll's period. */
  'watch:consumerList': topic<ConsumerRow>(ofAccount('viewer', 'read')),
  /**
   * At most one row: of the consumer in the filter, if its account has a connection of its own. While it is watched, the
   * rows of `consumerList` that the filter's `onScreen` names say how far behind they are.
   */
  'watch:consumerTimes': topic<ProcessingTimes>(ofAccount('viewer', 'read')),
  /** At most one row: of the consumer in the filter, or else of its stream. */
  'watch:balances': topic<MessageBalance>(ofAccount('viewer', 'read')),
  /** The mirrors and sources into and out of the stream in the filter, or else all. */
  'watch:copies': topic<CopyBalance>(ofAccount('viewer', 'read')),
  /** One row. Watching it adds no poll. */
  'watch:consumersBehind': topic<ConsumersBehind>(ofAccount('wall', 'read')),
};

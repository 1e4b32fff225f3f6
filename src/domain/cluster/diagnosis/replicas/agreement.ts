import { deepEqual } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import { blocksIn } from '#domain/cluster/assembly/assemble.ts';
import type { StreamRecord } from '#domain/cluster/assembly/stream-record.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { countingReports, restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { about, serverCauses, type JudgedAsset } from './assets.ts';
import { Suspects } from './suspects.ts';

/** What one server reports about its replica of a stream or consumer. */
interface Report<Config> {
  readonly server: ServerName;
  readonly at: LocalMs;
  readonly group: GroupFacts | null;
  readonly config: Config | null;
}

interface Member {
  readonly asset: JudgedAsset;
  readonly code: 'replicaConfigDiffers' | 'replicaPeersDiffer';
  readonly server: ServerName;
  readonly leader: ServerName;
  readonly fields: readonly string[];
  readonly asOf: LocalMs;
}

type Fields<Config> = readonly (readonly [name: string, key: keyof Config])[];

/** The fields that every server version reports alike, under the API's names. */
const streamFields: Fields<ReportedStreamConfig> = [
  ['subjects', 'subjects'],
  ['retention', 'retention'],
  ['storage', 'storage'],
  ['num_replicas', 'replicas'],
  ['max_msgs', 'maxMessages'],
  ['max_bytes', 'maxBytes'],
  ['max_age', 'maxAge'],
  ['max_msgs_per_subject', 'maxMessagesPerSubject'],
  ['max_msg_size', 'maxMessageSize'],
  ['discard', 'discard'],
  ['sealed', 'sealed'],
];
const consumerFields: Fields<ReportedConsumerConfig> = [
  ['deliver_subject', 'deliverSubject'],
  ['ack_policy', 'ackPolicy'],
  ['deliver_policy', 'deliverPolicy'],
  ['filter_subjects', 'filterSubjects'],
  ['max_ack_pending', 'maxAckPending'],
  ['ack_wait', 'ackWait'],
  ['max_deliver', 'maxDeliver'],
];

/** A change reaches the servers within moments, but a poll may land in between. */
const settlingTime: DurationMs = 45_000;

/** A server that reports another configuration or another Raft group than the leader does. */
export function replicasDisagree(): FindingRule {
  const suspects = new Suspects<Member>();
  return (input) => {
    const { model } = input;
    const restarted = restartedServers(input);
    const visit = <Config extends object>(
      asset: JudgedAsset,
      all: readonly Report<Config>[],
      fields: Fields<Config>,
    ) => {
      const reports = asset.group.desired === null ? countingReports(all, asset.group.quorum.of, restarted) : [];
      const member = disagreement(asset, reports, fields);
      if (member !== null) {
        const id = `${member.code}:${'stream' in asset ? 'consumers' : 'streams'}:${member.server}`;
        suspects.add(model, { key: asset.key, id, member, asOf: member.asOf, holdFor: settlingTime, progress: id });
      } else if (asset.group.leadership.kind !== 'led' || reports.length < asset.replicas.length)
        suspects.keep(asset.key);
    };
    for (const { rows, records } of blocksIn(model).values())
      for (const stream of rows.values()) {
        if (stream.replicas.length < 2) continue;
        const own = (records.get(stream.name) ?? []).filter(({ snapshot }) => snapshot.responding);
        visit(stream, own.map(streamReport), streamFields);
        for (const [consumer, reports] of consumerReports(model, stream, own)) visit(consumer, reports, consumerFields);
      }
    return suspects.results((members) => {
      const [{ code, server, leader, fields }] = members;
      const evidence = about(model, members, { server, leader, fields });
      return { code, severity: 'P2', ...evidence, causedBy: serverCauses(model, [server]), raiseAfter: 1 };
    });
  };
}

function streamReport({ snapshot, source, detail, stamp }: StreamRecord): Report<ReportedStreamConfig> {
  const kept = source.kept.get(detail.name)?.config;
  const config = kept?.created === detail.created ? kept : null;
  return { server: snapshot.name, at: (config?.stamp ?? stamp).at, group: detail.group, config: config?.value ?? null };
}

function* consumerReports(model: ClusterModel, stream: StreamModel, records: readonly StreamRecord[]) {
  const replicated = consumersOf(model, stream.key).filter(({ replicas }) => replicas.length > 1);
  if (replicated.length === 0) return;
  const byName = new Map<ReportedConsumer['name'], Report<ReportedConsumerConfig>[]>(
    replicated.map(({ name }) => [name, []]),
  );
  for (const { snapshot, source, detail } of records) {
    const kept = detail.state.consumers > 0 ? source.kept.get(detail.name)?.configured : null;
    if (kept?.created !== detail.created) continue;
    for (const { name, group, config } of kept.value)
      byName.get(name)?.push({ server: snapshot.name, at: kept.stamp.at, group, config });
  }
  for (const consumer of replicated) yield [consumer, byName.get(consumer.name) ?? []] as const;
}

function disagreement<Config extends object>(
  asset: JudgedAsset,
  reports: readonly Report<Config>[],
  compared: Fields<Config>,
): Member | null {
  const { leadership } = asset.group;
  const leader = leadership.kind === 'led' ? reports.find(({ server }) => server === leadership.by) : undefined;
  if (leader === undefined) return null;
  for (const report of reports) {
    if (report === leader) continue;
    const fields = differingFields(leader.config, report.config, compared);
    if (fields.length === 0 && isSameGroup(leader, report)) continue;
    const code = fields.length > 0 ? 'replicaConfigDiffers' : 'replicaPeersDiffer';
    const asOf = report.at < leader.at ? report.at : leader.at;
    return { asset, code, server: report.server, leader: leader.server, fields, asOf };
  }
  return null;
}

function differingFields<Config extends object>(
  a: Config | null,
  b: Config | null,
  compared: Fields<Config>,
): readonly string[] {
  if (a === b || a === null || b === null) return [];
  return compared.filter(([, key]) => !deepEqual(a[key], b[key])).map(([name]) => name);
}

/** A server that knows no leader lists nothing reliable, and has a finding for being out of contact. */
function isSameGroup(leader: Report<unknown>, other: Report<unknown>): boolean {
  if (leader.group === null || other.group === null || other.group.leader === null) return true;
  const [a, b] = [leader.group, other.group];
  if (a.raftGroup !== null && b.raftGroup !== null && a.raftGroup !== b.raftGroup) return false;
  const isListed = (row: GroupFacts['replicas'][number], { replicas }: GroupFacts, server: ServerName) =>
    row.name === server ||
    replicas.some(({ peer, name }) => (name !== null && name === row.name) || peer === row.peer) ||
    row.peer === peerIdOf(server);
  return (
    a.replicas.every((row) => isListed(row, b, other.server)) &&
    b.replicas.every((row) => isListed(row, a, leader.server))
  );
}

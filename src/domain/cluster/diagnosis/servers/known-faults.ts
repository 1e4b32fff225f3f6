import { oncePer } from '#lib/once-per.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersWhere } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { ackAllVersions, acksAllOn, isInRange, type VersionRange } from './ack-all-fault.ts';
import { serversRule, type Complaint } from './servers-rule.ts';

interface KnownFault extends Pick<Complaint, 'code' | 'severity'>, VersionRange {
  /** Whether the server uses what is faulty. Default: every server does. */
  readonly applies?: (server: ServerModel, model: ClusterModel) => boolean;
}

/**
 * Faults that can lose data; the first that applies counts. Only those that strike in ordinary operation are a problem.
 * The numbers are pull requests of https://github.com/nats-io/nats-server.
 */
const faults: readonly KnownFault[] = [
  // Streams vanish after crashes, as Jepsen's analysis of NATS reports.
  { from: '2.10.20', fixed: '2.10.23', code: 'versionLosesAssets', severity: 'P3' },
  // 7939: updating a stream loses its consumers.
  { from: '2.12.5', fixed: '2.12.6', code: 'versionLosesAssets', severity: 'P3' },
  // 5939, 6456, 6727: after an aborted catch-up, or the removal of a peer.
  { from: '2.9.0', fixed: '2.10.28', code: 'versionDiverges', severity: 'advice' },
  // 6882: a work queue is reset after a crash. 7594: pending writes are lost after a pause.
  { from: '2.10.28', fixed: '2.11.12', code: 'versionLosesMessages', severity: 'advice' },
  // 8312: compaction corrupts compressed or encrypted blocks.
  { from: '2.12.0', fixed: '2.12.12', code: 'versionLosesMessages', severity: 'advice' },
  { from: '2.14.0', fixed: '2.14.3', code: 'versionLosesMessages', severity: 'advice' },
  // 8413: a server misses that a stream or consumer was created again.
  { from: '2.12.12', fixed: '2.12.14', code: 'versionDiverges', severity: 'advice' },
  { from: '2.14.3', fixed: '2.14.4', code: 'versionDiverges', severity: 'advice' },
  ...ackAllVersions.map((range): KnownFault => ({
    ...range,
    code: 'versionSkipsMessages',
    severity: 'advice',
    applies: hasAckAll,
  })),
  // A consumer that closes before its first check of interest has the floor 0, and compacting to 0 purges.
  // https://github.com/nats-io/nats-server/blob/v2.15.3/server/stream.go#L9143
  { from: '2.11.12', fixed: '2.14.10', code: 'versionPurgesStream', severity: 'advice', applies: hasInterestStream },
  { from: '2.15.0', fixed: '2.15.3', code: 'versionPurgesStream', severity: 'advice', applies: hasInterestStream },
];

const ackingAll = consumersWhere(({ config }) => config?.ackPolicy === 'all');

function hasAckAll(server: ServerModel, model: ClusterModel): boolean {
  return ackingAll(model).some((consumer) => acksAllOn(consumer, server));
}

const interestHolders = oncePer((streams: ClusterModel['streams']) => {
  const ofInterest = [...streams.values()].filter(({ config }) => config?.retention === 'interest');
  return new Set(ofInterest.flatMap(({ replicas }) => replicas.map(({ server }) => server)));
});

function hasInterestStream({ name }: ServerModel, { streams }: ClusterModel): boolean {
  return interestHolders(streams).has(name);
}

export function knownFault(): FindingRule {
  return serversRule('knownFault', ({ server }, { model }) => {
    const { version, jetstream } = server;
    if (version === null) return 'unknown';
    const has = (one: KnownFault) => isInRange(version, one) && (one.applies?.(server, model) ?? true);
    const fault = jetstream === true ? faults.find(has) : undefined;
    return fault ? { code: fault.code, severity: fault.severity, values: { version, fixed: fault.fixed } } : 'good';
  });
}

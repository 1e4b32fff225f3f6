import { oncePer } from '#lib/once-per.ts';
import type { Fault } from '#domain/base/server-faults.ts';
import { fixFor } from '#domain/base/version.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersWhere } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { acksAllOn } from './ack-all-fault.ts';
import { serversRule, type Complaint } from './servers-rule.ts';

interface KnownFault extends Pick<Complaint, 'code' | 'severity'> {
  readonly fault: Fault;
  /** Whether the server uses what is faulty. Default: every server does. */
  readonly applies?: (server: ServerModel, model: ClusterModel) => boolean;
}

/** Faults that can lose data; the first that applies counts. Only those that strike in ordinary operation are a problem. */
const faults: readonly KnownFault[] = [
  { fault: 'losesAssets', code: 'versionLosesAssets', severity: 'P3' },
  { fault: 'diverges', code: 'versionDiverges', severity: 'advice' },
  { fault: 'losesMessages', code: 'versionLosesMessages', severity: 'advice' },
  { fault: 'removalAcksAll', code: 'versionSkipsMessages', severity: 'advice', applies: hasAckAll },
  { fault: 'purgesInterest', code: 'versionPurgesStream', severity: 'advice', applies: hasInterestStream },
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
    for (const { fault, code, severity, applies } of jetstream === true ? faults : []) {
      const fixed = fixFor(version, fault);
      if (fixed !== null && (applies?.(server, model) ?? true)) return { code, severity, values: { version, fixed } };
    }
    return 'good';
  });
}

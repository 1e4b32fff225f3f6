import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { deploymentName } from '#domain/cluster/model/deployment-name.ts';
import type { FindingSubject } from '#domain/cluster/diagnosis/finding.ts';

export function clusterSubject({ servers }: ClusterModel): FindingSubject {
  return { kind: 'cluster', name: deploymentName(servers.values()) ?? 'NATS' };
}

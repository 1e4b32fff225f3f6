import type { ClusterModel } from '../../model/cluster-model';
import { deploymentName } from '../../model/deployment-name';
import type { FindingSubject } from '../finding';

export function clusterSubject({ servers }: ClusterModel): FindingSubject {
  return { kind: 'cluster', name: deploymentName(servers.values()) ?? 'NATS' };
}

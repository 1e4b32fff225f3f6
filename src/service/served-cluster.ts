import type { ClusterTag } from '../domain/session/installation/served-clusters';
import type { SessionHolder } from '../engine/session/session-holder';
import type { ServiceFiles } from './files/file-requests';
import type { TenantGuard } from './guard/tenant-guard';
import type { Webhook } from './webhook/webhook';

/** One of the service's clusters. Clusters share no connection, poll or stored data. */
export interface ServedCluster extends ClusterTag {
  readonly holder: SessionHolder;
  readonly files: ServiceFiles;
  readonly tenantGuard: TenantGuard;
  readonly webhook: Webhook | null;
  /** The origins that may frame its `embed.html`. */
  readonly frameOrigins: readonly string[];
  /** Its `accountPrefix` leads every account to the same API, so it can have no tenants. */
  readonly hasSharedPrefix: boolean;
}

export type ServedClusters = readonly [ServedCluster, ...ServedCluster[]];

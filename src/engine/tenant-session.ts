import { findTenancy } from '../collect/tenancy';
import { TrendHistory } from '../domain/cluster/trends/history';
import type { ConnectProblem } from '../domain/session/access/errors';
import { ok, type Result } from '../lib/result';
import { memoryAuditStore } from './audit-store';
import { memoryDocumentStore } from './document-store';
import { memoryInventoryStore } from './inventory-store';
import { memoryKnownClusterStore } from './known-cluster-store';
import type { SessionDeps } from './session-deps';
import { TenantTrends } from './tenant/tenant-trends';

/**
 * Makes the session a tenant's, unless its user sees the whole cluster. A tenant's session stores nothing and reads
 * nothing stored, because the browser's stores are for each cluster, and so shared with its other users.
 */
export async function forTenant(deps: SessionDeps, signal: AbortSignal): Promise<Result<SessionDeps, ConnectProblem>> {
  const found = await findTenancy(deps.transport, signal);
  if (!found.ok) return found;
  if (found.value === null) return ok(deps);
  const stores = {
    clusters: memoryKnownClusterStore(),
    inventory: memoryInventoryStore(),
    audit: memoryAuditStore(),
    documents: memoryDocumentStore(),
    history: null,
  };
  const trends = new TenantTrends(new TrendHistory(), found.value.account.id);
  return ok({ ...deps, engine: { ...deps.engine, ...stores }, tenancy: found.value, trends });
}

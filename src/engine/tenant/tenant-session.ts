import { findTenancy } from '../../collect/access/tenancy';
import type { ConnectProblem } from '../../domain/session/access/errors';
import { ok, type Result } from '../../lib/result';
import type { SessionDeps } from '../session/session-deps';
import { memoryAuditStore } from '../storage/audit-store';
import { memoryDocumentStore } from '../storage/document-store';
import { memoryInventoryStore } from '../storage/inventory-store';
import { memoryKnownClusterStore } from '../storage/known-cluster-store';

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
  return ok({ ...deps, engine: { ...deps.engine, ...stores }, tenancy: found.value });
}

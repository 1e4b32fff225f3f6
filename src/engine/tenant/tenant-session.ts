import { findTenancy } from '#collect/access/find-tenancy.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { localJetStream } from '#domain/session/access/jetstream-address.ts';
import { ok, type Result } from '#lib/result.ts';
import type { SessionDeps } from '#engine/session/session-deps.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';

/**
 * Makes the session a tenant's, unless its user sees the whole cluster. In a frame it then stores nothing and reads
 * nothing stored, because the people who use the host's console share the browser.
 */
export async function forTenant(deps: SessionDeps, signal: AbortSignal): Promise<Result<SessionDeps, ConnectProblem>> {
  if (deps.transport.isMonitoring) return ok(deps);
  const found = await findTenancy(deps.transport, deps.request.jetStream ?? localJetStream, signal);
  if (!found.ok) return found;
  if (found.value === null) return ok(deps);
  if (!deps.request.asTenant) return ok({ ...deps, tenancy: found.value });
  const stores = {
    clusters: memoryKnownClusterStore(),
    inventory: memoryInventoryStore(),
    audit: memoryAuditStore(),
    documents: memoryDocumentStore(),
    history: null,
  };
  return ok({ ...deps, engine: { ...deps.engine, ...stores }, tenancy: found.value });
}

import { clusterKey } from '#engine/session/cluster-row.ts';
import type { EngineModule, ModuleContext, TenantContext, TopicReaders, TopicSource } from '#engine/session/module.ts';
import { Audit } from './audit.ts';
import { tenantAudit } from './tenant-audit.ts';

export class AuditModule implements EngineModule {
  readonly log: Audit;

  constructor({ engine, clusterName, storage, onChange, onError }: ModuleContext) {
    this.log = new Audit({ store: engine.audit, shared: clusterKey(clusterName), onChange, onError });
    storage.users.push(this.log);
  }

  readonly topics: TopicReaders = { audit: () => this.log.entries };

  forTenant({ account }: TenantContext): TopicSource {
    return { topics: { audit: () => tenantAudit(this.log.entries, account) } };
  }
}

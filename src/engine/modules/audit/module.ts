import { clusterKey } from '#engine/session/cluster-row.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { Audit } from './audit.ts';

export class AuditModule implements EngineModule {
  readonly log: Audit;

  constructor({ engine, clusterName, storage, onChange, onError }: ModuleContext) {
    this.log = new Audit({ store: engine.audit, shared: clusterKey(clusterName), onChange, onError });
    storage.users.push(this.log);
  }

  readonly topics: TopicReaders = { audit: () => this.log.entries };
}

import type { EngineDeps } from './deps';
import { Lazy } from './lazy';
import { Audit } from './modules/audit/audit';
import { clusterKey } from './modules/cluster/cluster-row';
import type { DiagnosisView } from './modules/diagnosis/module';
import type { ModelHost } from './session/model-host';
import type { SessionHistory } from './session-history';
import type { ClusterStorage } from './storage/cluster-storage';

interface StorageParts {
  readonly engine: EngineDeps;
  readonly host: ModelHost;
  readonly history: SessionHistory;
  /** The cluster's name. */
  readonly name: string;
  readonly diagnosis: () => DiagnosisView | null;
  readonly onStatus: () => void;
  readonly onOther: () => void;
  readonly onError: (error: unknown) => void;
}

/** Connects a session to what is stored for its cluster. The audit log takes entries before the rest is loaded. */
export function openStorage(parts: StorageParts): { readonly audit: Audit; readonly storage: Lazy<ClusterStorage> } {
  const { engine, host, name, diagnosis, onStatus, onError } = parts;
  const onChange = () => host.flush();
  const shared = clusterKey(name);
  const audit = new Audit({ store: engine.audit, shared, onChange, onError });
  const load = async () =>
    new (await import('./storage/cluster-storage')).ClusterStorage({
      ...parts,
      shared,
      audit,
      recall: (inventory) => host.recall(inventory),
      handOver: (to) => diagnosis()?.handOver(to),
      onChange: () => {
        onStatus();
        onChange();
      },
    });
  return { audit, storage: new Lazy(load, onChange, onError) };
}

import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { EngineDeps } from '#engine/deps.ts';
import { systemClock } from '#engine/system-clock.ts';
import { FileAuditStore } from './audit-store.ts';
import { FileDocumentStore } from './document-store.ts';
import { unlessMissing } from './files.ts';
import { FileInventoryStore } from './inventory-store.ts';
import { FileKnownClusterStore } from './known-cluster-store.ts';
import { safeName } from './safe-name.ts';

export interface StateStores {
  readonly stores: Pick<EngineDeps, 'clusters' | 'inventory' | 'audit' | 'documents'>;
  /** Waits for pending writes. The stores refuse later calls. */
  readonly close: () => Promise<void>;
}

/** Of a folder that is locked. */
export async function openStores(folder: string, warn: (text: string) => void): Promise<StateStores> {
  const clock = systemClock();
  const audit = new FileAuditStore({ folder: join(folder, 'audit'), clock, warn });
  const inventory = new FileInventoryStore({ folder: join(folder, 'inventory'), clock, warn });
  const clusters = new FileKnownClusterStore({
    path: join(folder, 'clusters.json'),
    // The audit log and the documents are kept, because they record what people did.
    evict: (cluster) => inventory.remove(cluster).then(() => removeHistory(folder, cluster)),
    warn,
  });
  await audit.prune();
  const documents = new FileDocumentStore(join(folder, 'documents'), warn);
  return {
    stores: { clusters, inventory, audit, documents },
    async close() {
      await Promise.all([audit.close(), clusters.close().then(() => inventory.close())]);
      await documents.close();
    },
  };
}

async function removeHistory(folder: string, cluster: string): Promise<void> {
  const history = join(folder, 'history');
  for (const name of (await unlessMissing(readdir(history))) ?? []) {
    if (name.startsWith(`${safeName(cluster)}.`)) await rm(join(history, name), { force: true });
  }
}

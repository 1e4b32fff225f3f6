import { auditIdsToEvict, type AuditEntry } from '#domain/actions/audit/entry.ts';
import { isRecord } from '#lib/is-record.ts';
import { readRange, writeTable } from './indexed-db.ts';

/** Persists a cluster's audit log beyond the page's lifetime. */
export interface AuditStore {
  /**
   * No action may be sent unless this store has its entry, as in the service. A browser's store is not mandatory: its
   * user may be unable to make room, and must still be able to act.
   */
  readonly isMandatory?: boolean;
  load(cluster: string): Promise<readonly AuditEntry[]>;
  /** Resolves once the entry is written. Only then is the action sent. */
  put(cluster: string, entry: AuditEntry): Promise<void>;
}

/** For Node, and for browsers without IndexedDB. */
export function memoryAuditStore(): AuditStore {
  const clusters = new Map<string, Map<string, AuditEntry>>();
  return {
    load: (cluster) => Promise.resolve([...(clusters.get(cluster)?.values() ?? [])]),
    put(cluster, entry) {
      const entries = clusters.get(cluster) ?? new Map<string, AuditEntry>();
      clusters.set(cluster, entries.set(entry.id, entry));
      return Promise.resolve();
    },
  };
}

/** Increment when the stored format changes. Older entries are then left alone. */
const version = 1;
const table = 'audit';

export function indexedDbAuditStore(): AuditStore {
  return {
    async load(cluster) {
      const entries = (await readRange(table, [version, cluster])).filter(isEntry);
      const surplus = auditIdsToEvict(entries.map(({ id }) => id));
      await writeTable(table, (rows) => surplus.forEach((id) => rows.delete([version, cluster, id])));
      return entries.filter(({ id }) => !surplus.includes(id));
    },
    put: (cluster, entry) => writeTable(table, (rows) => rows.put(entry, [version, cluster, entry.id])),
  };
}

/** A shallow check is enough: the row was written by this app, in this format version. */
function isEntry(value: unknown): value is AuditEntry {
  return isRecord(value) && 'id' in value && 'command' in value && 'end' in value;
}

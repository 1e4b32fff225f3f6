import * as v from 'valibot';
import { labelEntry, type ColouredLabel } from './cluster-label.ts';

/** Which of the service's clusters a page is connected to. */
export interface ClusterTag {
  /** As in the cluster's path, `/clusters/<id>/`. Unique in the service, and the same after a restart. */
  readonly id: string;
  /** Tells it from the service's other clusters, whose names may be the same. `null`: there are no others. */
  readonly label: string | null;
  /** From `config.json`. A tenant does not get it. */
  readonly colouredLabel?: ColouredLabel | undefined;
}

/** Marks the 404 for a cluster that the service does not have. Some proxies send a 404 while the service is down. */
export const goneHeader = 'Conclave-No-Such-Cluster';

/** What the service says about each of its clusters. */
export const listedClusterSchema = v.object({
  id: v.string(),
  label: v.string(),
  colouredLabel: v.optional(labelEntry),
  /** The cluster's own name, and its key in addresses. `null`: the service has not reached it yet. */
  name: v.nullable(v.string()),
  key: v.nullable(v.string()),
  isConnected: v.boolean(),
  mark: v.picklist(['ok', 'busy', 'warn', 'crit', 'unknown']),
  /** The number of open problems. `null`: unknown. */
  problems: v.nullable(v.number()),
});
export type ListedCluster = Readonly<v.InferOutput<typeof listedClusterSchema>>;

/** A cluster's label and its own name, as far as they are known and differ. */
export function labelledName(label: string | null, name: string | null): string | null {
  return label === null || name === null || name === '' || name === label ? (label ?? name) : `${label} (${name})`;
}

import { streamKey } from '../../base/ids';
import type { DurationMs } from '../../base/time';
import type { Inventory, RememberedStream } from '../inventory/inventory';
import type { ClusterFingerprint } from './fingerprint';
import type { KnownCluster } from './known-cluster';

/** `open`: the streams have to tell, those of this cluster or those remembered in the stores that are `unread`. */
export type ClusterIdentification =
  | { readonly kind: 'known'; readonly cluster: KnownCluster }
  | { readonly kind: 'new' }
  | { readonly kind: 'open'; readonly unread: readonly string[] };

/** What is remembered of clusters, by their stores. `followed`: the one that this login was connected with until now. */
export interface StoredInventories {
  readonly inventories: ReadonlyMap<string, Inventory>;
  readonly followed: string | null;
}

/** Clocks are set now and then (ms). */
const clockTolerance: DurationMs = 60_000;

/**
 * Which of the clusters that this browser was shown is this one? It is one with the same name of which a server still runs, or a
 * stream still exists: streams keep the time of their creation. So do copied disks, and backups that are restored on a server
 * without a cluster (2.15.3). Therefore what already ran when a cluster was last seen, and was not seen with it, is another one.
 *
 * An empty cluster whose servers all started anew has nothing to be known by: it is new, unless it did so before our eyes.
 */
export function identifyCluster(
  known: readonly KnownCluster[],
  fingerprint: ClusterFingerprint,
  { inventories, followed }: StoredInventories,
): ClusterIdentification {
  const namesakes = known.filter((one) => hasSameName(one, fingerprint)).sort((a, b) => b.seenAt - a.seenAt);
  const running = namesakes.find(({ runs }) => runs.some((id) => fingerprint.runs.has(id)));
  if (running) return { kind: 'known', cluster: running };
  const possible = namesakes.filter((one) => !ranConcurrently(one, fingerprint));
  const kept = possible.find(({ store }) => hasStreamOf(inventories.get(store), fingerprint));
  if (kept) return { kind: 'known', cluster: kept };
  const unread = possible.flatMap(({ store }) => (inventories.has(store) ? [] : [store]));
  if (possible.length > 0 && (unread.length > 0 || !fingerprint.streamsReported)) return { kind: 'open', unread };
  const empty = possible.find(({ store }) => store === followed && inventories.get(store)?.blocks.size === 0);
  return empty ? { kind: 'known', cluster: empty } : { kind: 'new' };
}

/** One name in common is enough: clusters join others and part, and of joined ones a whole cluster may be silent. */
function hasSameName({ clusters }: KnownCluster, fingerprint: ClusterFingerprint): boolean {
  if (clusters.length === 0) return fingerprint.clusters.length === 0;
  return clusters.some((name) => fingerprint.clusters.includes(name));
}

function ranConcurrently({ seenAt }: KnownCluster, { runs }: ClusterFingerprint): boolean {
  return runs.size > 0 && [...runs.values()].every((since) => since !== null && since < seenAt - clockTolerance);
}

function hasStreamOf(inventory: Inventory | undefined, fingerprint: ClusterFingerprint): boolean {
  for (const block of inventory?.blocks.values() ?? [])
    for (const stream of block.values())
      if (stream.domain === fingerprint.domain && isStillReported(stream, fingerprint)) return true;
  return false;
}

/** Is a remembered stream one that a server has told of since then, and not another one of its name? */
export function isStillReported(
  { domain, account, name, created }: RememberedStream,
  { streams, since }: Pick<ClusterFingerprint, 'streams' | 'since'>,
): boolean {
  const now = streams.get(streamKey(domain, account, name));
  if (now?.source !== 'reported' || now.asOf === null || now.asOf < since) return false;
  return created !== null && now.created === created;
}

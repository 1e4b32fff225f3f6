import { streamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { streamsIn, type Inventory, type RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterFingerprint } from './fingerprint.ts';
import { latestCluster, type KnownCluster } from './known-cluster.ts';

/** `open`: undecided until more streams are known, from this cluster or from the `unread` stores. */
export type ClusterIdentification =
  | { readonly kind: 'known'; readonly cluster: KnownCluster }
  | { readonly kind: 'new' }
  /** Only a person can tell whether this is `cluster` after a rebuild, or another one. */
  | { readonly kind: 'unrecognised'; readonly cluster: KnownCluster }
  | { readonly kind: 'open'; readonly unread: readonly string[] };

/**
 * The inventories of known clusters, by store. `followed`: the cluster that this session was connected to until now.
 */
export interface StoredInventories {
  readonly inventories: ReadonlyMap<string, Inventory>;
  readonly followed: string | null;
}

/** Allows for occasional clock adjustments (ms). */
const clockTolerance: DurationMs = 60_000;

/**
 * Identifies the cluster among those that this browser has seen. A match has the same name and either a server that is
 * still running or a stream with the same creation time. Cloned disks also keep creation times, as do backups restored
 * on a standalone server (2.15.3). So servers that were already running when a cluster was last seen, but were not seen
 * in it, belong to another one.
 *
 * An empty cluster whose servers have all restarted cannot be recognised. It counts as new, unless this session saw the
 * restart.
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
  const empty = possible.find(({ store }) => store === followed && isEmpty(inventories.get(store), fingerprint));
  return empty ? { kind: 'known', cluster: empty } : { kind: 'new' };
}

/**
 * Identifies the cluster of a service's label. That is the cluster last seen under the label, until another one is
 * recognised or a person says otherwise. Its name may change, as when a standalone server becomes a cluster.
 */
export function identifyLabelled(
  known: readonly KnownCluster[],
  fingerprint: ClusterFingerprint,
  { inventories, followed }: StoredInventories,
): ClusterIdentification {
  const current = known.find(({ store }) => store === followed) ?? latestCluster(known);
  if (current === undefined) return { kind: 'new' };
  const renamed = known.map((one) => (one === current ? { ...one, clusters: fingerprint.clusters } : one));
  const found = identifyCluster(renamed, fingerprint, { inventories, followed: current.store });
  if (found.kind !== 'new') return found;
  return inventories.has(current.store)
    ? { kind: 'unrecognised', cluster: current }
    : { kind: 'open', unread: [current.store] };
}

/** Whether it had no stream of its own that would outlive a restart. */
function isEmpty(inventory: Inventory | undefined, fingerprint: ClusterFingerprint): boolean {
  const isOfLeafNode = (one: RememberedStream) =>
    one.domain !== fingerprint.domain && isStillReported(one, fingerprint);
  return inventory !== undefined && streamsIn(inventory).every((one) => one.isVolatile === true || isOfLeafNode(one));
}

/** One shared name is enough: clusters join and leave super-clusters, and a whole cluster may not be responding. */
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

/** Whether a remembered stream, and not just one with its name, has been reported since then. */
export function isStillReported(
  { domain, account, name, created, lastSeen, state }: RememberedStream,
  { streams, since }: Pick<ClusterFingerprint, 'streams' | 'since'>,
): boolean {
  const now = streams.get(streamKey(domain, account, name));
  if (now?.source !== 'reported' || now.asOf === null || now.asOf < since) return false;
  if (created === null || now.created === null) return false;
  // A standalone server before 2.14 may replace the time with that of one of its starts.
  const mayHaveMoved = now.group.name === null && now.created + now.clockShift < lastSeen;
  return (
    now.created === created || (mayHaveMoved && state?.firstTime != null && now.state?.firstTime === state.firstTime)
  );
}

import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { RecognitionRequest } from '#domain/cluster/diagnosis/incident.ts';
import { streamsIn, type Inventory, type RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import {
  fingerprintOf,
  type ClusterFingerprint,
  type ConnectionEpoch,
} from '#domain/cluster/known-clusters/fingerprint.ts';
import {
  identifyCluster,
  identifyLabelled,
  type ClusterIdentification,
} from '#domain/cluster/known-clusters/identify-cluster.ts';
import {
  newKnownCluster,
  updateKnownCluster,
  type KnownCluster,
} from '#domain/cluster/known-clusters/known-cluster.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { InventoryStore } from './inventory-store.ts';
import { withStorageTimeout } from './storage-timeout.ts';

/** Delay before trying again after the database failed, or after nothing was recognised (ms). */
const retryAfter: DurationMs = 10_000;

export interface ClusterIdentifierDeps extends Pick<EngineDeps, 'clock' | 'isLabelled' | 'clusters'> {
  readonly inventory: Pick<InventoryStore, 'load'>;
  /** The cluster has been identified, also again on a new connection, or {@link ClusterIdentifier.stranger} has changed. */
  readonly onKnown: (cluster: KnownCluster) => void;
  /** The browser's database failed or is slow. The page still needs a key for its per-tab data, and gets this one. */
  readonly onLookupFailed: (store: string) => void;
  /** The address now leads to this cluster, which is not the one it led to before. */
  readonly onOther: (cluster: KnownCluster, isNew: boolean) => void;
  readonly onError: (error: unknown) => void;
}

/** Servers at the address of a service's cluster that have nothing of it. */
export interface Stranger {
  /** Their record, should they be another cluster. It is not stored, so the question comes up again after a restart. */
  readonly record: KnownCluster;
  /** What the service's cluster had. */
  readonly missing: readonly RememberedStream[];
}

interface Found {
  readonly kind: 'known' | 'new' | 'unrecognised';
  readonly cluster: KnownCluster;
}

/** Determines which of the known clusters a session is connected to, and notices if that changes. */
export class ClusterIdentifier {
  /** Set until the cluster is recognised after all, or a person has answered. */
  stranger: Stranger | null = null;
  readonly #deps: ClusterIdentifierDeps;
  readonly #inventories = new Map<string, Inventory>();
  #connection: ConnectionEpoch;
  #known: KnownCluster | null = null;
  #isCertain = false;
  /** The connection for which a database lookup is in progress. */
  #asked: ConnectionEpoch | null = null;
  #askedAt = -Infinity;
  #isStopped = false;

  constructor(deps: ClusterIdentifierDeps, since: LocalMs) {
    this.#deps = deps;
    this.#connection = { since, first: true };
  }

  /** Whether the model is of the most recently identified cluster. */
  get isCertain(): boolean {
    return this.#isCertain;
  }

  /** The next connection may be to a different cluster. */
  disconnected(at: LocalMs): void {
    this.#connection = { since: at, first: false };
    this.#isCertain = false;
    this.#inventories.clear();
  }

  /** Restarts the time that servers get to respond, since they were not polled during the outage. */
  connected(at: LocalMs): void {
    if (!this.#isCertain && !this.#connection.first) this.#connection = { since: at, first: false };
  }

  stop(): void {
    this.#isStopped = true;
  }

  see(model: ClusterModel): void {
    if (this.#asked === this.#connection || model.link !== 'live') return;
    const fingerprint = fingerprintOf(model, this.#connection);
    if (fingerprint.runs.size === 0 || (this.#isCertain && this.#isWritten(fingerprint))) return;
    if (this.#isCertain && this.stranger && Math.abs(model.now - this.#askedAt) < retryAfter) return;
    this.#askedAt = model.now;
    // These servers have had their time to report.
    const isSameStranger = this.stranger?.record.runs.some((id) => fingerprint.runs.has(id)) === true;
    this.#ask(isSameStranger ? { ...fingerprint, streamsReported: true } : fingerprint).catch(this.#deps.onError);
  }

  /** Stores what a person says about the {@link stranger}. Resolves with whether there was one. */
  async answer(answer: RecognitionRequest['cluster']): Promise<boolean> {
    const [known, record] = [this.#known, this.stranger?.record];
    if (known === null || record === undefined || !this.#isCertain) return false;
    const cluster = answer === 'another' ? record : { ...record, store: known.store, inherited: known.inherited };
    // A lookup that is in progress no longer counts.
    this.#connection = { ...this.#connection };
    const stored = await this.#deps.clusters.settle(() => cluster);
    this.#found({ kind: 'known', cluster: stored ?? cluster }, null);
    return true;
  }

  async #ask(fingerprint: ClusterFingerprint): Promise<void> {
    const { clock, onError, onLookupFailed } = this.#deps;
    const connection = this.#connection;
    this.#asked = connection;
    const isCurrent = () => !this.#isStopped && connection === this.#connection;
    const mayAskAgain = () => {
      if (this.#asked === connection) this.#asked = null;
    };
    const answer = this.#recognise(fingerprint).then(
      (found) => {
        mayAskAgain();
        if (found && isCurrent()) this.#found(found, this.#strangerOf(found, fingerprint));
        return true;
      },
      (error: unknown) => {
        onError(error);
        clock.after(retryAfter, mayAskAgain);
        return false;
      },
    );
    const didRespond = await withStorageTimeout(clock, answer);
    if (didRespond !== true && this.#known === null && isCurrent()) onLookupFailed(newKnownCluster(fingerprint).store);
  }

  #isWritten({ runs, clusters }: ClusterFingerprint): boolean {
    const known = this.#known;
    return (
      known !== null &&
      [...runs.keys()].every((id) => known.runs.includes(id)) &&
      clusters.every((name) => known.clusters.includes(name))
    );
  }

  async #recognise(fingerprint: ClusterFingerprint): Promise<Found | null> {
    const { clusters, inventory, isLabelled = false } = this.#deps;
    const identify = isLabelled ? identifyLabelled : identifyCluster;
    const memories = { inventories: this.#inventories, followed: this.#known?.store ?? null };
    const lookup: { result?: ClusterIdentification } = {};
    const stored = await clusters.settle((known) => {
      const result = (lookup.result = identify(known, fingerprint, memories));
      if (result.kind === 'known') return updateKnownCluster(result.cluster, fingerprint);
      return result.kind === 'new' ? newKnownCluster(fingerprint) : null;
    });
    const { result } = lookup;
    if (result?.kind === 'unrecognised') return result;
    if (result?.kind !== 'open') return stored && { kind: result?.kind ?? 'known', cluster: stored };
    if (result.unread.length === 0) return null;
    for (const store of result.unread) this.#inventories.set(store, await inventory.load(store));
    return this.#recognise(fingerprint);
  }

  #strangerOf({ kind, cluster }: Found, fingerprint: ClusterFingerprint): Stranger | null {
    if (kind !== 'unrecognised') return null;
    const record = newKnownCluster(fingerprint);
    const inventory = this.#inventories.get(cluster.store);
    return {
      record: { ...record, store: this.stranger?.record.store ?? record.store },
      missing: inventory ? streamsIn(inventory) : [],
    };
  }

  #found({ kind, cluster }: Found, stranger: Stranger | null): void {
    const before = this.#known;
    if (before !== null && before.store !== cluster.store) {
      this.stop();
      this.#isCertain = false;
      this.#deps.onOther(cluster, kind === 'new');
      return;
    }
    const isNews = !this.#isCertain || (stranger === null) !== (this.stranger === null);
    this.#known = cluster;
    this.#isCertain = true;
    this.stranger = stranger;
    if (stranger === null) this.#inventories.clear();
    if (isNews) this.#deps.onKnown(cluster);
  }
}

import * as v from 'valibot';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { streamsIn, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import { rememberedStream, storeStream } from '#domain/cluster/inventory/stored.ts';
import {
  emptyLedger,
  endLosses,
  mergeLedgers,
  readLedger,
  reviewLosses,
  storeLedger,
  withLosses,
  withoutOldEnds,
  type Ledger,
} from '#domain/cluster/losses/ledger.ts';
import { isHeld, lossId, type HeldStream, type Loss } from '#domain/cluster/losses/loss.ts';
import { LossWatch } from '#domain/cluster/losses/loss-watch.ts';
import { restartedHolders } from '#domain/cluster/losses/restarts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { Serial } from '#lib/serial.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import { withStorageTimeout } from '#engine/storage/storage-timeout.ts';
import { lossWitness, type LossEvidence } from './loss-witness.ts';

export interface LossBookDeps extends Pick<ModuleContext, 'clock' | 'documents' | 'onError'> {
  /**
   * What the previous run saw last; `null` until that is read. Omitted in the browser, where anybody may have deleted
   * anything between two visits.
   */
  readonly takeEarlier?: (() => Inventory | null) | undefined;
  readonly evidence: () => LossEvidence;
  /** Whether anybody who uses this session can close an incident. */
  readonly canClose: boolean;
}

const ledgerKind = { name: 'losses', version: 1 };
/** The inventory already has the damaged state of these streams, so the next run could not compare them otherwise. */
const doubtsKind = { name: 'loss-doubts', version: 1 };
const storedDoubts = v.fallback(v.array(rememberedStream), []);

/** Other tabs of the browser write the same document, and a disk may be full for a while (ms). */
const syncPeriod: DurationMs = 20_000;
/** How long a loss is listed if nobody can close it (ms). */
const unattendedTime: DurationMs = 86_400_000;

/** Finds what a cluster has lost without a request, and keeps that in its documents. */
export class LossBook {
  readonly #deps: LossBookDeps;
  readonly #watch = new LossWatch();
  #ledger = emptyLedger;
  /** Kept while the connection is down: a loss shows before the cluster is recognised again. */
  #documents: ClusterDocuments | null = null;
  /** `null` until the documents are read. */
  #storedDoubts: readonly HeldStream[] | null = null;
  #awaitsEarlier: boolean;
  #isRead = false;
  #checkedAt = -Infinity;
  #syncedAt = -Infinity;
  readonly #syncs = new Serial();

  constructor(deps: LossBookDeps) {
    this.#deps = deps;
    this.#awaitsEarlier = deps.takeEarlier !== undefined;
  }

  get open(): Ledger['open'] {
    const { canClose, clock } = this.#deps;
    const { open } = this.#ledger;
    return open.size === 0 || canClose
      ? open
      : new Map([...open].filter(([, { at }]) => clock.now() - at < unattendedTime));
  }

  get doubted(): readonly HeldStream[] {
    return this.#watch.doubted;
  }

  /** There may be a loss that is not listed yet. */
  get isChecking(): boolean {
    const isLoading = this.#deps.takeEarlier !== undefined && (this.#awaitsEarlier || !this.#isRead);
    return isLoading || this.#watch.doubted.length > 0;
  }

  /** Call with every model, and the inventory that was made from it. */
  observe(model: ClusterModel, inventory: Inventory): void {
    const { documents, takeEarlier } = this.#deps;
    const { now, link, streams } = model;
    this.#documents ??= documents();
    const earlier = this.#awaitsEarlier && this.#isRead ? takeEarlier?.() : null;
    if (earlier) {
      this.#watch.recall(streamsIn(earlier));
      [this.#awaitsEarlier, this.#checkedAt] = [false, -Infinity];
    }
    // Every model for a few streams, and every 5 s for 10,000.
    const isDue = link === 'live' && Math.abs(now - this.#checkedAt) >= streams.size / 2;
    const hasChanged = isDue && this.#check(model, inventory);
    if (hasChanged || Math.abs(now - this.#syncedAt) >= syncPeriod) void this.#syncSoon(now);
  }

  /** Resolves with whether there was such a loss. */
  async close(isClosed: (loss: Loss) => boolean): Promise<boolean> {
    const { clock } = this.#deps;
    const before = this.#ledger;
    this.#ledger = endLosses(before, isClosed, clock.now());
    if (this.#ledger === before) return false;
    await withStorageTimeout(clock, this.#syncSoon(clock.now()));
    return true;
  }

  /** Lists a loss that was found in another way. */
  add(loss: Loss): void {
    this.#ledger = withLosses(this.#ledger, [loss]);
    void this.#syncSoon(loss.at);
  }

  /** Stops waiting for the streams that are not reported. */
  giveUp(model: ClusterModel): void {
    this.#ledger = withLosses(this.#ledger, this.#watch.giveUp(model));
    void this.#syncSoon(model.now);
  }

  /** A browser takes a wiped cluster for a new one. This tells the new one's session what became of the streams. */
  async handOver(model: ClusterModel, to: ClusterDocuments): Promise<void> {
    const all = withLosses(this.#ledger, this.#watch.giveUp(model)).open.values();
    // Servers that were running all along are another cluster, which has lost nothing.
    const losses = [...all].filter(
      ({ held }) => restartedHolders(model, held, [held.lastSeen, model.now], null).isHalf,
    );
    // A server without a cluster may have the files without running them, which its health will tell the new session.
    const isAlone = (name: ServerName) => {
      const server = model.servers.get(name);
      return server?.cluster === null && server.upSince !== null;
    };
    const { doubts = [], certain = [] } = Object.groupBy(losses, (loss) => {
      const isNew = loss.code === 'streamsDropped' && loss.cause === undefined && !this.#ledger.open.has(lossId(loss));
      return isNew && loss.servers.some(isAlone) ? 'doubts' : 'certain';
    });
    if (doubts.length > 0)
      await to.write(
        doubtsKind,
        doubts.map(({ held }) => storeStream(held)),
      );
    if (certain.length > 0)
      await to.write(ledgerKind, storeLedger(withLosses(readLedger(await to.read(ledgerKind)), certain)));
  }

  /** Returns whether there is something to store. */
  #check(model: ClusterModel, inventory: Inventory): boolean {
    const [before, { doubted }, { now }] = [this.#ledger, this.#watch, model];
    this.#checkedAt = now;
    const found = this.#watch.observe(model, inventory, lossWitness(model, this.#deps.evidence()));
    this.#ledger = reviewLosses(withLosses(before, found), model);
    return this.#ledger !== before || !isSameList(doubted, this.#watch.doubted);
  }

  async #syncSoon(now: LocalMs): Promise<void> {
    const own = this.#documents;
    if (own === null) return;
    this.#syncedAt = now;
    await this.#syncs.run(async () => {
      await this.#sync(own, now).catch(this.#deps.onError);
      this.#isRead = true;
    });
  }

  async #sync(own: ClusterDocuments, now: LocalMs): Promise<void> {
    const stored = withoutOldEnds(readLedger(await own.read(ledgerKind)), now);
    this.#ledger = withoutOldEnds(mergeLedgers(this.#ledger, stored), now);
    if (this.#storedDoubts === null) {
      const doubts = v.parse(storedDoubts, await own.read(doubtsKind)).filter(isHeld);
      this.#watch.recall(doubts);
      this.#storedDoubts = doubts;
    }
    const { doubted } = this.#watch;
    if (mergeLedgers(stored, this.#ledger) !== stored) await own.write(ledgerKind, storeLedger(this.#ledger));
    if (!this.#isRead || isSameList(doubted, this.#storedDoubts)) return;
    await own.write(doubtsKind, doubted.map(storeStream));
    this.#storedDoubts = doubted;
  }
}

function isSameList<Item>(one: readonly Item[], other: readonly Item[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}

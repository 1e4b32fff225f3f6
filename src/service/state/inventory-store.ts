import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { StreamName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import {
  streamsIn,
  type BlockKey,
  type Inventory,
  type RememberedStream,
} from '#domain/cluster/inventory/inventory.ts';
import { restoreInventory, storedInventory, storeInventory } from '#domain/cluster/inventory/stored.ts';
import type { InventoryStore } from '#engine/storage/inventory-store.ts';
import { Serial } from '#lib/serial.ts';
import { causeOf, folderClosed } from './files.ts';
import { readJsonFile } from './json-file.ts';
import { replaceFile } from './replace-file.ts';
import { safeName } from './safe-name.ts';

/** Positions and times change with every poll, and matter little after a crash. They wait this long (ms). */
const routineDelay: DurationMs = 300_000;
/** Time between writes for each stream (ms), so that a large cluster whose streams come and go costs little. */
const spacingPerStream: DurationMs = 3;

type Block = ReadonlyMap<StreamName, RememberedStream>;

/** An inventory in use. Its blocks are the engine's own objects, not copies. */
interface OpenInventory {
  readonly blocks: Map<BlockKey, Block>;
  isChanged: boolean;
  hasFailed: boolean;
  /** The earliest time for the next write. */
  notBefore: number;
  timer: { readonly due: number; readonly cancel: Cancel } | null;
}

export interface FileInventoryStoreDeps {
  readonly folder: string;
  readonly clock: Clock;
  readonly warn: (text: string) => void;
}

/** Keeps each cluster's inventory in one file, which is written in the background. */
export class FileInventoryStore implements InventoryStore {
  readonly #deps: FileInventoryStoreDeps;
  readonly #serial = new Serial();
  readonly #open = new Map<string, OpenInventory>();

  constructor(deps: FileInventoryStoreDeps) {
    this.#deps = deps;
  }

  load(cluster: string): Promise<Inventory> {
    return this.#serial.run(async () => ({ blocks: new Map((await this.#opened(cluster)).blocks) }));
  }

  save(cluster: string, changed: Inventory['blocks'], gone: readonly BlockKey[]): Promise<void> {
    return this.#serial.run(async () => {
      const open = await this.#opened(cluster);
      const isUrgent = gone.length > 0 || [...changed].some(([key, block]) => !isAlike(open.blocks.get(key), block));
      for (const [key, block] of changed) open.blocks.set(key, block);
      for (const key of gone) open.blocks.delete(key);
      open.isChanged = true;
      if (isUrgent) this.#schedule(cluster, open, open.notBefore - this.#deps.clock.now());
    });
  }

  remove(cluster: string): Promise<void> {
    return this.#serial.run(() => {
      this.#forget(cluster);
      return rm(this.#path(cluster), { force: true });
    });
  }

  /** Writes what has changed. */
  async close(): Promise<void> {
    await this.#serial.close(folderClosed);
    for (const [cluster, open] of this.#open) {
      this.#forget(cluster);
      if (open.isChanged) await this.#write(cluster, open);
    }
  }

  async #opened(cluster: string): Promise<OpenInventory> {
    const known = this.#open.get(cluster);
    if (known) return known;
    const { blocks } = restoreInventory(await readJsonFile(this.#path(cluster), storedInventory, this.#deps.warn));
    const open = { blocks: new Map(blocks), isChanged: false, hasFailed: false, notBefore: 0, timer: null };
    this.#open.set(cluster, open);
    this.#schedule(cluster, open, routineDelay);
    return open;
  }

  /** An earlier timer stays. */
  #schedule(cluster: string, open: OpenInventory, delay: DurationMs): void {
    const { clock } = this.#deps;
    const wait = Math.max(0, delay);
    const due = clock.now() + wait;
    if (open.timer && open.timer.due <= due) return;
    open.timer?.cancel();
    // Refused only while closing, which writes anyway.
    const run = () => void this.#serial.run(() => this.#writeOrForget(cluster, open)).catch(() => undefined);
    open.timer = { due, cancel: clock.after(wait, run) };
  }

  async #writeOrForget(cluster: string, open: OpenInventory): Promise<void> {
    if (this.#open.get(cluster) !== open) return;
    // Nothing was saved for a long time, so the engine may have let go of these blocks.
    if (!open.isChanged) {
      this.#forget(cluster);
      return;
    }
    open.timer?.cancel();
    open.timer = null;
    this.#schedule(cluster, open, routineDelay);
    await this.#write(cluster, open);
  }

  async #write(cluster: string, open: OpenInventory): Promise<void> {
    const { clock, warn } = this.#deps;
    const path = this.#path(cluster);
    open.notBefore = clock.now() + streamsIn(open).length * spacingPerStream;
    try {
      await replaceFile(path, storeInventory(open));
      open.isChanged = false;
      open.hasFailed = false;
    } catch (error) {
      if (!open.hasFailed) warn(`${path} could not be written (${causeOf(error)}). Check its disk and permissions.`);
      open.hasFailed = true;
    }
  }

  #forget(cluster: string): void {
    this.#open.get(cluster)?.timer?.cancel();
    this.#open.delete(cluster);
  }

  #path(cluster: string): string {
    return join(this.#deps.folder, `${safeName(cluster)}.json`);
  }
}

/** Whether two blocks have the same streams on the same servers, and a restart could take messages from the same. */
function isAlike(before: Block | undefined, after: Block): boolean {
  if (before?.size !== after.size) return false;
  return [...after.values()].every(({ name, created, holders, state, isVolatile }) => {
    const old = before.get(name);
    return (
      old?.created === created &&
      old.isVolatile === isVolatile &&
      (old.state?.lastSeq === 0) === (state?.lastSeq === 0) &&
      old.holders.length === holders.length &&
      holders.every((one) => old.holders.includes(one))
    );
  });
}

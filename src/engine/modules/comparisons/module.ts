import * as v from 'valibot';
import { anyStream, localTime, server, serverTime } from '#contract/arguments/fields.ts';
import { keepMapIdentity } from '#domain/base/equality.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Comparisons, DatedComparison } from '#domain/cluster/verification/comparison.ts';
import { Serial } from '#lib/serial.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { withStorageTimeout } from '#engine/storage/storage-timeout.ts';

const kind = { name: 'verifications', version: 1 };

const fault = v.object({
  server,
  kind: v.picklist(['missing', 'changed']),
  count: v.number(),
  ranges: v.array(v.tuple([v.number(), v.number()])),
});
const comparison = v.object({
  at: localTime,
  created: v.nullable(serverTime),
  servers: v.array(server),
  messages: v.number(),
  faults: v.array(fault),
  hasMajority: v.boolean(),
});
const stored = v.fallback(v.array(v.tuple([anyStream, comparison])), []);

/** Other tabs of the browser write the same document, and a disk may be full for a while (ms). */
const syncPeriod: DurationMs = 60_000;
/** Beyond this, the oldest equal results are dropped. */
const maxEqual = 10_000;

/** The latest comparison of each stream, kept in the cluster's documents. */
export class ComparisonsModule implements EngineModule {
  all: Comparisons = new Map();
  readonly #unsaved = new Map<StreamKey, DatedComparison | null>();
  readonly #syncs = new Serial();
  #syncedAt = -Infinity;

  constructor(private readonly deps: Pick<ModuleContext, 'clock' | 'documents' | 'onError'>) {}

  update(): void {
    if (Math.abs(this.deps.clock.now() - this.#syncedAt) >= syncPeriod) void this.#sync();
  }

  /** `null` forgets the stream's. */
  async keep(stream: StreamKey, result: DatedComparison | null): Promise<void> {
    this.#unsaved.set(stream, result);
    this.all = this.#withUnsaved(this.all);
    await withStorageTimeout(this.deps.clock, this.#sync());
  }

  async #sync(): Promise<void> {
    const documents = this.deps.documents();
    if (documents === null) return;
    this.#syncedAt = this.deps.clock.now();
    const merge = async () => {
      const read = new Map(v.parse(stored, await documents.read(kind)));
      this.all = keepMapIdentity(this.all, this.#withUnsaved(read));
      const saved = [...this.#unsaved];
      if (saved.length > 0) await documents.write(kind, [...this.all]);
      for (const [stream, result] of saved) if (this.#unsaved.get(stream) === result) this.#unsaved.delete(stream);
    };
    await this.#syncs.run(merge).catch(this.deps.onError);
  }

  #withUnsaved(known: Comparisons): Map<StreamKey, DatedComparison> {
    const all = new Map(known);
    for (const [stream, result] of this.#unsaved) {
      all.delete(stream);
      if (result !== null) all.set(stream, result);
    }
    const equal = [...all].filter(([, { faults }]) => faults.length === 0);
    for (const [stream] of equal.slice(0, -maxEqual)) all.delete(stream);
    return all;
  }
}

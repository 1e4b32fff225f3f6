import * as v from 'valibot';
import { anyStream } from '#contract/arguments/fields.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { Serial } from '#lib/serial.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { withStorageTimeout } from '#engine/storage/storage-timeout.ts';

const kind = { name: 'kept-failures', version: 1 };
const stored = v.fallback(v.array(anyStream), []);
/** Other tabs of the browser write the same document (ms). */
const syncPeriod: DurationMs = 60_000;

/** The streams whose failed messages are copied, kept in the cluster's documents. */
export class KeptStreams {
  all: ReadonlySet<StreamKey> = new Set();
  readonly #serial = new Serial();
  #readAt = -Infinity;

  constructor(
    private readonly deps: Pick<ModuleContext, 'clock' | 'documents' | 'onError'>,
    private readonly onChange: (stream: StreamKey, isKept: boolean) => void,
  ) {}

  update(): void {
    const { clock, documents, onError } = this.deps;
    if (documents() === null || Math.abs(clock.now() - this.#readAt) < syncPeriod) return;
    this.#readAt = clock.now();
    this.#change(null).catch(onError);
  }

  /** Resolves with whether the choice is stored. */
  async set(stream: StreamKey, isKept: boolean): Promise<boolean> {
    const changed = this.#change({ stream, isKept }).catch(() => false);
    return (await withStorageTimeout(this.deps.clock, changed)) === true;
  }

  #change(choice: { readonly stream: StreamKey; readonly isKept: boolean } | null): Promise<boolean> {
    return this.#serial.run(async () => {
      const documents = this.deps.documents();
      if (documents === null) return false;
      const all = new Set(v.parse(stored, await documents.read(kind)));
      if (choice) {
        all[choice.isKept ? 'add' : 'delete'](choice.stream);
        await documents.write(kind, [...all]);
      }
      const before = this.all;
      this.all = all;
      for (const stream of new Set([...before, ...all]))
        if (before.has(stream) !== all.has(stream)) this.onChange(stream, all.has(stream));
      return true;
    });
  }
}

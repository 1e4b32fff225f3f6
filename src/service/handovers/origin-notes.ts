import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { noteOf, type OriginNote } from '#domain/handovers/origin-note.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import { originsDocument } from './saved.ts';

/** Consumers are polled no more often than this (ms). */
const noteEvery: DurationMs = 5000;
const saveEvery: DurationMs = 60_000;

/** Remembers the settings and the consumers of each mirror's origin, from the polls that run anyway. */
export class OriginNotes {
  #notedAt = -Infinity;
  #savedAt = -Infinity;
  #isSaved = true;
  #inView = 0;

  constructor(
    private readonly notes: Map<StreamKey, OriginNote>,
    private readonly documents: ClusterDocuments,
  ) {}

  of(mirror: StreamKey): OriginNote | undefined {
    return this.notes.get(mirror);
  }

  async update(model: ClusterModel, links: () => readonly CopyBalance[]): Promise<void> {
    if (Math.abs(model.now - this.#notedAt) < noteEvery) return;
    this.#notedAt = model.now;
    const before = { inView: this.#inView, size: this.notes.size };
    this.#inView = 0;
    for (const { kind, stream, upstream } of links()) {
      const note = kind === 'mirror' && upstream !== null ? noteOf(upstream, model, this.notes.get(stream)) : null;
      if (note === null) continue;
      this.notes.set(stream, note);
      this.#inView += 1;
    }
    for (const mirror of this.notes.keys()) if (isNoMirror(mirror, model)) this.notes.delete(mirror);
    const hasChanged = this.#inView !== before.inView || this.notes.size !== before.size;
    this.#isSaved &&= this.#inView === 0 && !hasChanged;
    if (this.#isSaved || (!hasChanged && Math.abs(model.now - this.#savedAt) < saveEvery)) return;
    [this.#isSaved, this.#savedAt] = [true, model.now];
    await this.documents.write(originsDocument, [...this.notes]);
  }
}

/** The inventory keeps a stream in the model while its servers are down, so one that is missing has been deleted. */
function isNoMirror(key: StreamKey, { streams, summary, link }: ClusterModel): boolean {
  const stream = streams.get(key);
  return stream ? stream.config?.mirrorOf === null : link === 'live' && summary.reading === null && streams.size > 0;
}

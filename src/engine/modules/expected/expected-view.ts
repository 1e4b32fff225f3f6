import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import { checkList } from '#domain/actions/expected/check.ts';
import { listDocument, readList, restoreTraces, tracesDocument } from '#domain/actions/expected/documents.ts';
import { editList, type EditRefusal, type ListEdit } from '#domain/actions/expected/edit.ts';
import type { ExpectedList } from '#domain/actions/expected/expected-list.ts';
import { unreadStreams } from '#domain/actions/expected/knowledge.ts';
import {
  deviationsOf,
  expectedAssets,
  type ExpectedAsset,
  type ExpectedStatus,
} from '#domain/actions/expected/rows.ts';
import type { Clock } from '#domain/base/clock.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import { streamPlace, type AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Deviation } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { randomId } from '#lib/random-id.ts';
import type { Result } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import { listKind, revisionKind, tracesKind } from './expected-kinds.ts';

/** In ms. */
const revisionPeriod: DurationMs = 10_000;
/** A save polls so many accounts first. The others are as recent as the regular polls. */
const maxRefreshed = 10;

type ListChange = (list: ExpectedList | null, model: ClusterModel, at: LocalMs) => Result<ExpectedList, EditRefusal>;

export interface ExpectedViewDeps extends Pick<ModuleContext, 'documents' | 'onError'> {
  readonly clock: Pick<Clock, 'now'>;
  readonly activity: () => ReadonlyMap<string, ActivityRow>;
  /** Polls these accounts with their consumers and configuration. */
  readonly freshModel: (accounts: readonly AccountId[]) => Promise<ClusterModel | null>;
  /** Has to lead to a call of {@link ExpectedView.observe}. */
  readonly onChange: () => void;
}

/** Keeps a cluster's list of expected assets, and compares it with each model. */
export class ExpectedView {
  /** `null` until the store has been read. */
  status: ExpectedStatus | null = null;
  deviations: readonly Deviation[] = [];
  readonly #deps: ExpectedViewDeps;
  #list: ExpectedList | null = null;
  #revision: unknown = null;
  #model: ClusterModel | null = null;
  /** Reads and edits, one at a time. */
  readonly #queue = new Serial();
  #isReading = false;
  #readAt = -Infinity;
  #checkedAt = -Infinity;
  #tracedAt = -Infinity;
  #hasMoved = false;
  /** Only kept while a page reads them. */
  #rows: { readonly byKey: ReadonlyMap<string, ExpectedAsset>; isCurrent: boolean } | null = null;

  constructor(deps: ExpectedViewDeps) {
    this.#deps = deps;
  }

  observe(model: ClusterModel): void {
    const documents = this.#deps.documents();
    const { now } = model;
    if (documents === null) return;
    this.#model = model;
    if (!this.#isReading && isDue(now, this.#readAt, revisionPeriod)) this.#readSoon(documents, now);
    const list = this.#list;
    if (list === null || model.link !== 'live') return;
    // Every model for a short list, and every 9 s for 30,000 entries.
    if (!isDue(now, this.#checkedAt, 0.3 * (list.streams.size + list.consumers.size))) return;
    this.#checkedAt = now;
    const { hasMoved, hasGoneOrReturned } = checkList(list, model, this.#deps.activity());
    this.deviations = deviationsOf(list);
    this.#rows = this.#rows?.isCurrent ? { ...this.#rows, isCurrent: false } : null;
    this.#hasMoved ||= hasMoved;
    // Every minute, or every 5 min for 20,000 consumers.
    const isTraceDue = this.#hasMoved && isDue(now, this.#tracedAt, Math.max(60_000, 15 * list.consumers.size));
    if (!isTraceDue && !hasGoneOrReturned) return;
    [this.#tracedAt, this.#hasMoved] = [now, false];
    documents.write(tracesKind, tracesDocument(list)).catch(this.#deps.onError);
  }

  /** `null` until the store has been read. */
  rows(): ReadonlyMap<string, ExpectedAsset> | null {
    if (this.status === null) return null;
    if (this.#rows?.isCurrent) return this.#rows.byKey;
    const byKey = new Map<string, ExpectedAsset>();
    for (const row of this.#list && this.#model ? expectedAssets(this.#list, this.#model) : [])
      byKey.set(row.key, keepIdentity(this.#rows?.byKey.get(row.key), row));
    this.#rows = { byKey, isCurrent: true };
    return byKey;
  }

  edit(edit: ListEdit, by: string | null): Promise<EditRefusal | null> {
    const accounts = () => this.#accountsToPoll(edit);
    return this.change(accounts, (list, model, at) => editList(list, edit, model, { at, by }));
  }

  /** Polls the accounts first. Resolves with `null` once the changed list is stored. */
  change(accounts: () => readonly AccountId[], change: ListChange): Promise<EditRefusal | null> {
    return this.#queue.run(async () => {
      const { clock, documents, freshModel, onError } = this.#deps;
      const model = await freshModel(accounts());
      const store = documents();
      if (store === null || model === null) return { reason: model?.link === 'live' ? 'reading' : 'notLive' };
      await this.#read(store);
      const edited = change(this.#list, model, clock.now());
      if (!edited.ok) return edited.error;
      const revision = randomId();
      try {
        await store.write(listKind, listDocument(edited.value));
      } catch (error) {
        onError(error);
        return { reason: 'notStored' };
      }
      await store.write(revisionKind, revision).then(() => (this.#revision = revision), onError);
      [this.#tracedAt, this.#hasMoved] = [-Infinity, true];
      this.#adopt(edited.value);
      return null;
    });
  }

  #accountsToPoll(edit: ListEdit): readonly AccountId[] {
    if (edit.kind === 'drop' || this.#model?.link !== 'live') return [];
    if (edit.kind === 'keep') return [streamPlace(edit.stream).account];
    const streams = [...unreadStreams(this.#model), ...this.#model.streams.values()];
    return [...new Set(streams.map(({ account }) => account))].slice(0, maxRefreshed);
  }

  #readSoon(store: ClusterDocuments, now: LocalMs): void {
    [this.#isReading, this.#readAt] = [true, now];
    this.#queue
      .run(() => this.#read(store))
      .catch(this.#deps.onError)
      .finally(() => (this.#isReading = false));
  }

  /** Loads the list if it is not the one in memory. */
  async #read(store: ClusterDocuments): Promise<void> {
    try {
      const revision = await store.read(revisionKind);
      if (this.status !== null && this.status.kind !== 'unreadable' && revision === this.#revision) return;
      const document = await store.read(listKind);
      const list = document === null ? null : await this.#restore(document, store);
      this.#revision = revision;
      this.#adopt(list);
    } catch (error) {
      // Reported once. A list that is in memory stays in use.
      if (this.status !== null) return;
      this.status = { kind: 'unreadable' };
      this.#deps.onError(error);
      this.#deps.onChange();
    }
  }

  async #restore(document: unknown, store: ClusterDocuments): Promise<ExpectedList> {
    const list = readList(document);
    restoreTraces(list, await store.read(tracesKind));
    if (this.#list) restoreTraces(list, tracesDocument(this.#list));
    return list;
  }

  #adopt(list: ExpectedList | null): void {
    this.#list = list;
    this.status = list ? { kind: 'saved', saved: list.saved, edited: list.edited } : { kind: 'none' };
    this.deviations = list ? deviationsOf(list) : [];
    this.#checkedAt = -Infinity;
    this.#rows = null;
    this.#deps.onChange();
  }
}

/** Also after the clock was set back. */
function isDue(now: LocalMs, last: number, period: DurationMs): boolean {
  return Math.abs(now - last) >= period;
}

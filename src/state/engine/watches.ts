import type { TopicName } from '#contract/contract.ts';
import type { PatchMessage, TopicFilter } from '#engine/protocol.ts';
import type { EngineHandle } from './engine-port.ts';
import { RowStore } from './row-store.ts';
import { trust } from './trust.ts';

interface SharedWatch {
  readonly topic: TopicName;
  readonly filter: TopicFilter;
  readonly store: RowStore<TopicName>;
  readers: number;
  /** The id under which the engine knows this watch. `null` while it is not requested. */
  id: number | null;
  leaving: ReturnType<typeof setTimeout> | null;
}

/** How long a topic stays watched after its last reader leaves: long enough to come back from another screen. */
const linger = 2000;

/**
 * One store per topic and filter, shared by all components. Requested from the engine while it has at least one reader.
 */
export class Watches {
  readonly #watches = new Map<string, SharedWatch>();
  readonly #byId = new Map<number, SharedWatch>();
  #port: EngineHandle | null = null;
  #last = 0;

  store<Topic extends TopicName>(topic: Topic, filter: TopicFilter): RowStore<Topic> {
    // The map's key includes the topic, so the store holds that topic's rows.
    return trust<RowStore<Topic>>(this.#watch(topic, filter).store);
  }

  subscribe(topic: TopicName, filter: TopicFilter, listener: () => void): () => void {
    const watch = this.#watch(topic, filter);
    const stop = watch.store.listing.subscribe(listener);
    watch.readers += 1;
    if (watch.leaving !== null) clearTimeout(watch.leaving);
    watch.leaving = null;
    if (watch.id === null) this.#ask(watch);
    return () => {
      stop();
      watch.readers -= 1;
      if (watch.readers === 0) watch.leaving = setTimeout(() => this.#leave(watch), linger);
    };
  }

  /** Re-requests all active watches from a new engine. The old rows stay until its snapshot arrives. */
  attach(port: EngineHandle): void {
    this.#port = port;
    for (const watch of this.#watches.values()) if (watch.readers > 0) this.#ask(watch);
  }

  detach(): void {
    this.#port = null;
    this.#byId.clear();
    for (const watch of this.#watches.values()) watch.id = null;
  }

  /** Drops all rows. The watches stay active. */
  clear(): void {
    for (const watch of this.#watches.values()) watch.store.clear();
  }

  patch(message: PatchMessage): void {
    // Also for a watch that has since ended, because the engine waits for its credits.
    this.#port?.post({ type: 'credit', n: 1 });
    const watch = this.#byId.get(message.watch);
    if (watch?.store.apply(message) === 'gap') {
      this.#end(watch);
      this.#ask(watch);
    }
  }

  #watch(topic: TopicName, filter: TopicFilter): SharedWatch {
    const key = `${topic} ${JSON.stringify(filter)}`;
    const known = this.#watches.get(key);
    if (known !== undefined) return known;
    // The wall's preview runs in a frame, whose objects the codec does not take for plain ones.
    const own = structuredClone(filter);
    const watch: SharedWatch = { topic, filter: own, store: new RowStore(), readers: 0, id: null, leaving: null };
    this.#watches.set(key, watch);
    return watch;
  }

  #ask(watch: SharedWatch): void {
    if (this.#port === null) return;
    watch.id = ++this.#last;
    watch.store.expectSnapshot();
    this.#byId.set(watch.id, watch);
    this.#port.post({ type: 'watch', id: watch.id, topic: watch.topic, filter: watch.filter });
  }

  #end(watch: SharedWatch): void {
    if (watch.id === null) return;
    this.#byId.delete(watch.id);
    this.#port?.post({ type: 'unwatch', id: watch.id });
    watch.id = null;
  }

  #leave(watch: SharedWatch): void {
    watch.leaving = null;
    this.#end(watch);
    // Drop rows without readers, or they would be shown as current next time.
    for (const [key, known] of this.#watches) if (known === watch) this.#watches.delete(key);
  }
}
